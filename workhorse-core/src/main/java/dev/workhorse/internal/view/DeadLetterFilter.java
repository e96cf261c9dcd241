package dev.workhorse.internal.view;

import java.time.Instant;
import java.util.Arrays;
import java.util.List;

import dev.workhorse.internal.api.Bounds;
import dev.workhorse.internal.api.Criterion;
import org.jspecify.annotations.Nullable;

/**
 * Selects dead letters for the methods of {@link OperatorJobs} that serve only them. A
 * method that sets a criterion throws an {@link dev.workhorse.InvalidRequestException}
 * for {@code null}, a blank text or a second value. Instances are immutable.
 */
public final class DeadLetterFilter {

	private final @Nullable String queue;

	private final @Nullable String type;

	private final @Nullable String errorType;

	private final @Nullable Instant failedFrom;

	private final @Nullable Instant failedUntil;

	private DeadLetterFilter(@Nullable String queue, @Nullable String type, @Nullable String errorType,
			@Nullable Instant failedFrom, @Nullable Instant failedUntil) {
		this.queue = queue;
		this.type = type;
		this.errorType = errorType;
		this.failedFrom = failedFrom;
		this.failedUntil = failedUntil;
	}

	/**
	 * All dead letters.
	 * @return the filter
	 */
	public static DeadLetterFilter all() {
		return new DeadLetterFilter(null, null, null, null, null);
	}

	/**
	 * Filter by queue.
	 * @param queue the queue
	 * @return a copy with the queue
	 */
	public DeadLetterFilter inQueue(String queue) {
		return new DeadLetterFilter(Criterion.once("queue", this.queue, queue, Bounds::name), this.type, this.errorType,
				this.failedFrom, this.failedUntil);
	}

	/**
	 * Filter by job type.
	 * @param type the job type
	 * @return a copy with the type
	 */
	public DeadLetterFilter ofType(String type) {
		return new DeadLetterFilter(this.queue, Criterion.once("type", this.type, type, Bounds::name), this.errorType,
				this.failedFrom, this.failedUntil);
	}

	/**
	 * Filter by the class of the last exception.
	 * @param errorType the name of the class
	 * @return a copy with the class
	 */
	public DeadLetterFilter withError(String errorType) {
		return new DeadLetterFilter(this.queue, this.type,
				Criterion.once("errorType", this.errorType, errorType, Bounds::name), this.failedFrom,
				this.failedUntil);
	}

	/**
	 * Filter by the time of failure.
	 * @param from failed at this time or later
	 * @param until failed before this time
	 * @return a copy with the time
	 */
	public DeadLetterFilter failedBetween(Instant from, Instant until) {
		return new DeadLetterFilter(this.queue, this.type, this.errorType,
				Criterion.once("failedFrom", this.failedFrom, from, Bounds::time),
				Criterion.once("failedUntil", this.failedUntil, until, Bounds::time));
	}

	/**
	 * The queue.
	 * @return the criterion, or {@code null} if it is not set
	 */
	public @Nullable String queue() {
		return this.queue;
	}

	/**
	 * The job type.
	 * @return the criterion, or {@code null} if it is not set
	 */
	public @Nullable String type() {
		return this.type;
	}

	/**
	 * The class of the last exception.
	 * @return the criterion, or {@code null} if it is not set
	 */
	public @Nullable String errorType() {
		return this.errorType;
	}

	/**
	 * The earliest time of failure.
	 * @return the criterion, or {@code null} if it is not set
	 */
	public @Nullable Instant failedFrom() {
		return this.failedFrom;
	}

	/**
	 * The time before which the jobs have failed.
	 * @return the criterion, or {@code null} if it is not set
	 */
	public @Nullable Instant failedUntil() {
		return this.failedUntil;
	}

	@Override
	public boolean equals(@Nullable Object other) {
		return other instanceof DeadLetterFilter filter && values().equals(filter.values());
	}

	@Override
	public int hashCode() {
		return values().hashCode();
	}

	@Override
	public String toString() {
		return "DeadLetterFilter[queue=%s, type=%s, errorType=%s, failedFrom=%s, failedUntil=%s]"
			.formatted(values().toArray());
	}

	private List<@Nullable Object> values() {
		return Arrays.asList(this.queue, this.type, this.errorType, this.failedFrom, this.failedUntil);
	}

}
