package dev.workhorse.autoconfigure.internal.endpoint.job;

import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

import dev.workhorse.RetryPolicy;
import dev.workhorse.autoconfigure.internal.endpoint.route.ValueMasker;
import dev.workhorse.internal.operations.start.Inheritance;
import dev.workhorse.internal.operations.start.JobStarts;
import dev.workhorse.internal.operations.start.StartQueues;
import dev.workhorse.internal.view.OperatorJobs;
import dev.workhorse.internal.view.PausedQueue;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/**
 * Builds the data for the form that starts or copies a job of one type.
 */
final class StartFormView {

	private final OperatorJobs jobs;

	private final @Nullable Object schema;

	private final StartQueues.Choices queues;

	private final ForPage page;

	StartFormView(OperatorJobs jobs, JobStarts starts, String type, @Nullable UUID original) {
		this.jobs = jobs;
		this.schema = ValueMasker.parse(starts.payloads().schema(type));
		this.queues = starts.queues().of(type);
		this.page = new ForPage(starts.takesConcurrencyKeyFromPayload(type, original));
	}

	Form ofNewJob() {
		return new Form(this.schema, null, this.queues.preset(), describe(this.queues.allowed()), null, this.page);
	}

	Form ofCopy(String payload, Inheritance inheritance, ValueMasker masker) {
		return new Form(this.schema, payload, inheritance.queue(), describe(List.of(inheritance.queue())),
				Kept.of(inheritance, masker), this.page);
	}

	private List<QueueChoice> describe(Collection<String> names) {
		Set<String> paused = this.jobs.pausedQueues().stream().map(PausedQueue::queue).collect(Collectors.toSet());
		return names.stream()
			.map((name) -> new QueueChoice(name, this.queues.served().contains(name), paused.contains(name),
					this.jobs.limits(name).isOrdered()))
			.toList();
	}

	/**
	 * The data for the form.
	 *
	 * @param schema the JSON Schema of the payload
	 * @param payload the payload of the job to copy. It is JSON text, because a browser
	 * would round large numbers and decimals.
	 * @param queue the queue of a copy, or the one to offer for a new job
	 * @param queues the queues that the job can have
	 * @param kept the other values that a copy takes from its original
	 * @param page what only the page reads
	 */
	record Form(@Nullable Object schema, @Nullable String payload, @Nullable String queue, List<QueueChoice> queues,
			@Nullable Kept kept, ForPage page) implements OperationResponseBody {
	}

	/**
	 * How the page shows the form. This is not part of the API.
	 *
	 * @param keyInPayload whether the payload can decide the concurrency key
	 */
	record ForPage(boolean keyInPayload) {
	}

	private record QueueChoice(String name, boolean served, boolean paused, boolean ordered) {
	}

	private record Kept(@Nullable Object concurrencyKey, List<String> tags, List<String> context, int priority,
			@Nullable Integer maxAttempts, @Nullable String retryPolicy, @Nullable String executionTimeout) {

		static Kept of(Inheritance inheritance, ValueMasker masker) {
			// Only the names: an interceptor may store a token, and those who may see
			// payloads have never been allowed to see that.
			List<String> context = inheritance.context().keySet().stream().sorted().toList();
			RetryPolicy policy = inheritance.retryPolicy();
			return new Kept(masker.maskText("concurrencyKey", inheritance.concurrencyKey()), inheritance.tags(),
					context, inheritance.priority(), inheritance.maxAttempts(), (policy != null) ? policy.text() : null,
					Objects.toString(inheritance.executionTimeout(), null));
		}

	}

}
