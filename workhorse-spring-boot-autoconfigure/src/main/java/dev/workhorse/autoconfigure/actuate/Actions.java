package dev.workhorse.autoconfigure.actuate;

import java.util.UUID;

import dev.workhorse.PrintableText;
import dev.workhorse.operations.CancelOutcome;
import dev.workhorse.operations.DeadLetterFilter;
import dev.workhorse.operations.Jobs;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.InvalidEndpointRequestException;

/**
 * What can be done through the endpoint.
 */
final class Actions {

	private static final String NOTHING = "nothing-to-do";

	private final Jobs jobs;

	private final DeadLetterActions deadLetters;

	Actions(Jobs jobs) {
		this.jobs = jobs;
		this.deadLetters = new DeadLetterActions(jobs);
	}

	/**
	 * Do something to a job.
	 * @return what became of it, {@code null} if there is no such job
	 */
	@Nullable ActionDescriptor onJob(UUID job, ActionRequest request) {
		if (this.jobs.find(job).isEmpty()) {
			return null;
		}
		return switch (request.action()) {
			case "cancel" -> outcome(request, cancel(job, request).label());
			case "run-now" -> outcome(request, (this.jobs.runNow(job, request.audit())) ? "made-ready" : NOTHING);
			case "release-key" ->
				outcome(request, (this.jobs.releaseKeyOf(job, request.audit())) ? "released" : NOTHING);
			case "retry" -> this.deadLetters.retry(job, request);
			case "redrive" -> this.deadLetters.redrive(job, request);
			case "dismiss" -> outcome(request, (this.jobs.dismiss(job, request.audit())) ? "dismissed" : NOTHING);
			default -> throw unknown(request, "cancel, run-now, release-key, retry, redrive or dismiss");
		};
	}

	private CancelOutcome cancel(UUID job, ActionRequest request) {
		return (request.interrupt()) ? this.jobs.cancelAndInterrupt(job, request.audit())
				: this.jobs.cancel(job, request.audit());
	}

	ActionDescriptor onDeadLetters(DeadLetterFilter filter, ActionRequest request, boolean dryRun) {
		return this.deadLetters.onAll(filter, request, dryRun);
	}

	ActionDescriptor onQueue(String queue, ActionRequest request) {
		return switch (request.action()) {
			case "pause" -> outcome(request, (this.jobs.pause(queue, request.audit())) ? "paused" : NOTHING);
			case "resume" -> outcome(request, (this.jobs.resume(queue)) ? "resumed" : NOTHING);
			case "purge" -> new ActionDescriptor(request.action(), "purged", request.by(), null,
					this.jobs.purge(queue, request.audit()));
			default -> throw unknown(request, "pause, resume or purge");
		};
	}

	ActionDescriptor onLingeringHandlers(UUID job, ActionRequest request) {
		if (!"release".equals(request.action())) {
			throw unknown(request, "release");
		}
		return outcome(request, (this.jobs.releaseLingeringHandlers(job, request.audit())) ? "released" : NOTHING);
	}

	ActionDescriptor onScope(String scope, ActionRequest request) {
		if (!"release-key".equals(request.action())) {
			throw unknown(request, "release-key");
		}
		if (request.digest() == null) {
			throw new InvalidEndpointRequestException("No digest", "Pass the 'digest' of the key");
		}
		boolean released = this.jobs.releaseDigest(scope, request.digest(), request.audit());
		return outcome(request, (released) ? "released" : NOTHING);
	}

	static ActionDescriptor outcome(ActionRequest request, String outcome) {
		return new ActionDescriptor(request.action(), outcome, request.by(), null, null);
	}

	static InvalidEndpointRequestException unknown(ActionRequest request, String known) {
		return new InvalidEndpointRequestException("Unknown action '" + PrintableText.of(request.action()) + "'",
				"'action' must be " + known);
	}

}
