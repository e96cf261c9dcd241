package dev.workhorse.internal.operations.start;

import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.workhorse.JobOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.Subscription;
import dev.workhorse.internal.api.JobField;
import dev.workhorse.internal.job.TypeDefaults;
import dev.workhorse.internal.view.OperatorJobs;
import org.jspecify.annotations.Nullable;

/**
 * Finds the queues in which an operator can start a job of a type that this node handles.
 */
public final class StartQueues {

	private final OperatorJobs jobs;

	private final TypeDefaults types;

	private final Supplier<Map<String, HandlerDefinition>> handlers;

	public StartQueues(OperatorJobs jobs, TypeDefaults types, Supplier<Map<String, HandlerDefinition>> handlers) {
		this.jobs = jobs;
		this.types = types;
		this.handlers = handlers;
	}

	public Choices of(String type) {
		Set<String> served = this.jobs.workers()
			.stream()
			.filter((node) -> node.alive() && node.types().contains(type))
			.flatMap((node) -> node.queues().stream())
			.collect(Collectors.toSet());
		Set<String> usual = declared(type);
		if (usual.isEmpty()) {
			usual = (served.isEmpty() || served.contains(JobOptions.DEFAULT_QUEUE)) ? Set.of(JobOptions.DEFAULT_QUEUE)
					: served;
		}
		SortedSet<String> allowed = new TreeSet<>(served);
		allowed.addAll(usual);
		return new Choices(allowed, served, (usual.size() == 1) ? usual.iterator().next() : null);
	}

	void requireAllowed(String type, String queue) {
		SortedSet<String> allowed = of(type).allowed();
		if (!allowed.contains(queue)) {
			throw new StartRefusedException(
					"'queue' is not supported with this value, because no running worker takes '%s' from it. Choose one of: %s"
						.formatted(type, String.join(", ", allowed)));
		}
	}

	/**
	 * Return the queue that the payload's class declares, or else those of the handler's
	 * schedules and subscriptions.
	 */
	private Set<String> declared(String type) {
		String ofType = this.types.queue(type, null);
		if (!ofType.equals(JobOptions.DEFAULT_QUEUE)) {
			return Set.of(ofType);
		}
		HandlerDefinition handler = Objects.requireNonNull(this.handlers.get().get(type));
		Stream<String> ofSchedules = handler.recurrences()
			.values()
			.stream()
			.map((schedule) -> Objects.requireNonNullElse(schedule.given().get(JobField.QUEUE, String.class), ofType));
		return Stream.concat(ofSchedules, handler.subscriptions().stream().map(Subscription::queue))
			.collect(Collectors.toSet());
	}

	/**
	 * The queues for a new job of one type.
	 *
	 * @param allowed the queues that an operator may choose. A declared queue is allowed
	 * even while its workers are down.
	 * @param served the queues from which a running worker takes the type
	 * @param preset the queue to offer, or {@code null} if several fit equally well
	 */
	public record Choices(SortedSet<String> allowed, Set<String> served, @Nullable String preset) {
	}

}
