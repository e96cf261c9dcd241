package dev.workhorse.autoconfigure.actuate;

import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;

import dev.workhorse.InvalidRequestException;
import dev.workhorse.PrintableText;
import dev.workhorse.operations.DeadLetterFilter;
import dev.workhorse.operations.JobFilter;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.Jobs;
import dev.workhorse.runtime.WorkerStatus;
import dev.workhorse.runtime.Workhorse;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.InvalidEndpointRequestException;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.SanitizingFunction;
import org.springframework.boot.actuate.endpoint.Show;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;

/**
 * {@link Endpoint @Endpoint} that shows queues, jobs, workers and held keys, and, where
 * it is allowed to, acts on them. A key is shown by its preview and digest only.
 */
@Endpoint(id = "workhorse", defaultAccess = Access.READ_ONLY)
@SuppressWarnings("InlineMeSuggester")
public final class WorkhorseEndpoint {

	private static final int KEYS_SHOWN = 100;

	private static final int PAGE = 100;

	private final Workhorse workhorse;

	private final Jobs jobs;

	private final OutcomeCounts counts;

	private final JobStoreView view;

	private final Actions actions;

	private final SignalsView signals;

	private final LinksView links;

	private final RecurringJobsView recurringJobs;

	private final List<SanitizingFunction> sanitizingFunctions;

	private final Show showValues;

	WorkhorseEndpoint(Workhorse workhorse, Jobs jobs, OutcomeCounts counts,
			List<SanitizingFunction> sanitizingFunctions, Show showValues) {
		this.workhorse = workhorse;
		this.jobs = jobs;
		this.counts = counts;
		this.links = new LinksView(jobs, workhorse.workflows());
		this.view = new JobStoreView(jobs);
		this.actions = new Actions(jobs);
		this.signals = new SignalsView(workhorse.workflows());
		this.recurringJobs = new RecurringJobsView(workhorse.recurringJobs());
		this.sanitizingFunctions = sanitizingFunctions;
		this.showValues = showValues;
	}

	/**
	 * Describe the job store.
	 * @return its current state
	 */
	@ReadOperation
	public JobStoreDescriptor jobStore() {
		Optional<String> store = this.workhorse.currentStore();
		WorkerStatus worker = store.map(this.workhorse::workerStatus).orElseGet(this.workhorse::workerStatus);
		OutcomeCounts outcomes = store.map(this.counts::forStore).orElse(this.counts);
		return new JobStoreDescriptor(this.view.counts(), this.jobs.pausedQueues(), this.jobs.unhandledTypes(),
				this.view.finished(), JobStoreDescriptor.ThisNodeDescriptor.of(worker), this.jobs.workers(),
				this.jobs.liveKeys(KEYS_SHOWN), new JobStoreDescriptor.CountsDescriptor(outcomes.decisions(),
						outcomes.invokes(), outcomes.events(), outcomes.attempts()));
	}

	/**
	 * List jobs, dead letters, keys, queues or nodes, or the last hour's activity.
	 * @param collection one of "jobs", "dead-letters", "dead-letter-groups", "keys",
	 * "queues", "lingering-handlers", "nodes" and "activity"
	 * @param queue the queue to filter by
	 * @param type the job type to filter by
	 * @param state the state to filter by
	 * @param tag the tag to filter by
	 * @param errorType the exception class to filter dead letters by
	 * @param from only jobs accepted, and dead letters that failed, at this time or later
	 * @param until only jobs accepted, and dead letters that failed, before this time
	 * @param scope the scope to filter keys by
	 * @param digest the digest to filter keys by
	 * @param after the {@code next} cursor of the previous page
	 * @param size the page size, 1 to 1,000; 100 by default
	 * @return the page, or {@code null} if there is no such collection
	 */
	@ReadOperation
	public @Nullable OperationResponseBody list(@Selector String collection, @Nullable String queue,
			@Nullable String type, @Nullable String state, @Nullable String tag, @Nullable String errorType,
			@Nullable Instant from, @Nullable Instant until, @Nullable String scope, @Nullable String digest,
			@Nullable String after, @Nullable Integer size) {
		return Extended.unwrap(list(
				new Listing(collection, queue, type, state, tag, errorType, from, until, scope, digest, after, size),
				values()));
	}

	/**
	 * List a collection without a time range or a digest.
	 * @param collection the collection
	 * @param queue the queue
	 * @param type the job type
	 * @param state the state
	 * @param tag the tag
	 * @param errorType the error type
	 * @param scope the scope
	 * @param after the cursor of the previous page
	 * @param size the page size
	 * @return the page, or {@code null} if there is no such collection
	 * @deprecated use the overload that takes them
	 */
	@Deprecated(since = "0.1.0")
	public @Nullable OperationResponseBody list(String collection, @Nullable String queue, @Nullable String type,
			@Nullable String state, @Nullable String tag, @Nullable String errorType, @Nullable String scope,
			@Nullable String after, @Nullable Integer size) {
		return list(collection, queue, type, state, tag, errorType, null, null, scope, null, after, size);
	}

	@Nullable OperationResponseBody list(Listing listing, Values values) {
		int size = Objects.requireNonNullElse(listing.size(), PAGE);
		return valid(() -> switch (listing.collection()) {
			case "jobs" -> this.view.jobs(listing.jobFilter(), listing.after(), size);
			case "dead-letters" -> this.view.deadLetters(listing.deadLetterFilter(), listing.after(), size, values);
			case "dead-letter-causes" ->
				ErrorGroupsView.of(this.jobs.deadLettersByError(listing.deadLetterFilter()), values);
			case "retrying" -> ErrorGroupsView.of(this.jobs.retryingByError(), values);
			case "dead-letter-groups" -> this.view.deadLetterGroups(listing.deadLetterFilter(), values);
			case "keys" -> (listing.digest() != null) ? this.view.keysByDigest(listing.digest(), listing.scope())
					: this.view.keys(listing.scope(), listing.after(), size);
			case "recurring-jobs" -> this.recurringJobs.list(listing.after(), size);
			case "queues" -> new PageDescriptor<>(this.view.queues(), null);
			case "lingering-handlers" -> this.view.lingeringHandlers();
			case "signal-waits" -> this.signals.list(listing.after(), size);
			case "nodes" -> new PageDescriptor<>(this.jobs.workers(), null);
			case "activity" -> ActivityDescriptor.of(this.jobs.lastHour());
			default -> null;
		});
	}

	/**
	 * Describe a job, a queue or the keys of a scope.
	 * @param collection one of "jobs", "dead-letters", "keys" and "queues"
	 * @param name the id of the job, the queue or the scope
	 * @param after for keys, the {@code next} cursor of the previous page
	 * @param size for keys, the page size
	 * @return the item, or {@code null} if it does not exist
	 */
	@ReadOperation
	public @Nullable OperationResponseBody show(@Selector String collection, @Selector String name,
			@Nullable String after, @Nullable Integer size) {
		return Extended.unwrap(show(collection, name, after, size, values()));
	}

	@Nullable OperationResponseBody show(String collection, String name, @Nullable String after, @Nullable Integer size,
			Values values) {
		return valid(() -> switch (collection) {
			case "jobs", "dead-letters" -> this.view.job(id(name), values);
			case "diagnoses" -> DiagnosisView.find(this.jobs, id(name), values);
			case "recurring-jobs" -> this.recurringJobs.find(name);
			case "signal-waits" -> this.signals.ofJob(id(name));
			case "queues" ->
				this.view.queues().stream().filter((queue) -> queue.queue().equals(name)).findFirst().orElse(null);
			case "links" -> this.links.find(id(name), after, size);
			case "keys" -> this.view.keys(name, after, Objects.requireNonNullElse(size, PAGE));
			default -> null;
		});
	}

	/**
	 * Act on a job, a queue or a key.
	 * @param collection one of "jobs", "dead-letters", "keys" and "queues"
	 * @param name the id of the job, the queue or the scope of the key
	 * @param action what to do: {@code cancel}, {@code run-now}, {@code release-key},
	 * {@code retry}, {@code dismiss} or {@code redrive} for a job, {@code pause},
	 * {@code resume} or {@code purge} for a queue, {@code release-key} for a scope
	 * @param by the actor
	 * @param reason the reason
	 * @param requestId identifies a retry or a redrive, which is then safe to repeat
	 * @param interrupt whether the handler of a cancelled job is interrupted
	 * @param digest the digest of the key to release
	 * @return the outcome, or {@code null} if the target does not exist
	 */
	@WriteOperation
	public @Nullable ActionDescriptor act(@Selector String collection, @Selector String name, String action,
			@Nullable String by, @Nullable String reason, @Nullable String requestId, @Nullable Boolean interrupt,
			@Nullable String digest) {
		return act(collection, name, ActionRequest.of(action, by, reason, requestId, interrupt, digest));
	}

	@Nullable ActionDescriptor act(String collection, String name, ActionRequest request) {
		return valid(() -> switch (collection) {
			case "jobs", "dead-letters" -> this.actions.onJob(id(name), request);
			case "queues" -> this.actions.onQueue(name, request);
			case "recurring-jobs" -> this.recurringJobs.act(name, request);
			case "lingering-handlers" -> this.actions.onLingeringHandlers(id(name), request);
			case "links" -> this.links.act(id(name), request);
			case "keys" -> this.actions.onScope(name, request);
			default -> null;
		});
	}

	/**
	 * Retry, redrive or dismiss all dead letters that match a filter, see
	 * {@code Jobs.retryAll}.
	 * @param collection "dead-letters"
	 * @param action {@code retry}, {@code redrive} or {@code dismiss}
	 * @param queue the queue to filter by
	 * @param type the job type to filter by
	 * @param errorType the exception class to filter by
	 * @param from only those that failed at this time or later
	 * @param until only those that failed before this time
	 * @param dryRun whether to count them only
	 * @param by the actor
	 * @param reason the reason
	 * @param requestId identifies the request, which is then safe to repeat
	 * @return the outcome, or {@code null} if there is no such collection
	 */
	@WriteOperation
	public @Nullable ActionDescriptor actOnAll(@Selector String collection, String action, @Nullable String queue,
			@Nullable String type, @Nullable String errorType, @Nullable Instant from, @Nullable Instant until,
			@Nullable Boolean dryRun, @Nullable String by, @Nullable String reason, @Nullable String requestId) {
		return actOnAll(collection, () -> new DeadLetterFilter(queue, type, errorType, from, until),
				ActionRequest.of(action, by, reason, requestId, null, null), Boolean.TRUE.equals(dryRun));
	}

	@Nullable ActionDescriptor actOnAll(String collection, Supplier<DeadLetterFilter> filter, ActionRequest request,
			boolean dryRun) {
		return (collection.equals("dead-letters"))
				? valid(() -> this.actions.onDeadLetters(filter.get(), request, dryRun)) : null;
	}

	/**
	 * Send a signal to a job: {@code jobs/<id>/signals}.
	 * @param collection {@code jobs}
	 * @param name the id of the job
	 * @param part the last segment of the path
	 * @param signal the name of the signal
	 * @param payload its payload as JSON text
	 * @param key its idempotency key; by default the step
	 * @param step the step that must be waiting for it, if any
	 * @param by who sends it
	 * @param reason the reason
	 * @return the outcome
	 */
	@WriteOperation
	public @Nullable ActionDescriptor signal(@Selector String collection, @Selector String name, @Selector String part,
			String signal, @Nullable String payload, @Nullable String key, @Nullable String step, @Nullable String by,
			@Nullable String reason) {
		if (!collection.equals("jobs") || !part.equals("signals")) {
			return null;
		}
		return valid(() -> this.signals.send(id(name), new SignalsView.Signal(signal, payload, key, step),
				ActionRequest.of("signal", by, reason, null, null, null)));
	}

	private static UUID id(String name) {
		try {
			return UUID.fromString(name);
		}
		catch (IllegalArgumentException ex) {
			throw new InvalidEndpointRequestException("Not the id of a job: " + PrintableText.of(name),
					"The id of a job is a UUID");
		}
	}

	private static <T> T valid(Supplier<T> operation) {
		try {
			return operation.get();
		}
		catch (InvalidRequestException ex) {
			// the Java API has another name for the page size
			String parameter = (ex.field().equals("most")) ? "size" : ex.field();
			throw new InvalidEndpointRequestException(String.valueOf(ex.getMessage()),
					"'%s' must be %s".formatted(parameter, ex.bound()), ex);
		}
	}

	// without a request there is nobody to be authorized
	private Values values() {
		return values(this.showValues == Show.ALWAYS);
	}

	Values values(boolean shown) {
		return new Values(this.sanitizingFunctions, shown);
	}

	/**
	 * Which part of which list is meant.
	 *
	 * @param collection the collection to list
	 * @param queue the queue
	 * @param type the job type
	 * @param state the state
	 * @param tag the tag
	 * @param errorType the class of the last exception
	 * @param from from when
	 * @param until until when
	 * @param scope the scope of keys
	 * @param digest the digest of a key
	 * @param after where the page begins
	 * @param size its length
	 */
	record Listing(String collection, @Nullable String queue, @Nullable String type, @Nullable String state,
			@Nullable String tag, @Nullable String errorType, @Nullable Instant from, @Nullable Instant until,
			@Nullable String scope, @Nullable String digest, @Nullable String after, @Nullable Integer size) {

		JobFilter jobFilter() {
			return new JobFilter(this.queue, this.type, (this.state != null) ? stateOf(this.state) : null, this.tag,
					this.from, this.until);
		}

		DeadLetterFilter deadLetterFilter() {
			return new DeadLetterFilter(this.queue, this.type, this.errorType, this.from, this.until);
		}

		static JobState stateOf(String label) {
			try {
				return JobState.of(label);
			}
			catch (IllegalArgumentException ex) {
				throw new InvalidEndpointRequestException("No state '" + PrintableText.of(label) + "'",
						"'state' must be the state of a job, such as ready or failed");
			}
		}

	}

}
