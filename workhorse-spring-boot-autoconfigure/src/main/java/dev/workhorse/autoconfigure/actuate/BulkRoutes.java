package dev.workhorse.autoconfigure.actuate;

import java.time.Duration;
import java.time.Instant;
import java.util.UUID;

import dev.workhorse.operations.Audit;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.BulkProgress;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.Jobs;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/**
 * Prepares bulk actions and works through them.
 */
final class BulkRoutes {

	/** How long one request keeps taking steps before it reports progress. */
	private static final Duration WORK_PER_REQUEST = Duration.ofMillis(500);

	private final Jobs jobs;

	BulkRoutes(Jobs jobs) {
		this.jobs = jobs;
	}

	OperationResponseBody prepare(RouteRequest request, JobSearch search) {
		BulkAction action = switch (request.required("action", String.class)) {
			case "cancel" -> BulkAction.cancel();
			case "purge" -> BulkAction.purge();
			case "run-now" -> BulkAction.runNow();
			case "reschedule" -> BulkAction.rescheduleTo(request.required("runAt", Instant.class));
			case "retry" -> BulkAction.retry();
			case "dismiss" -> BulkAction.dismiss();
			default -> throw Refusal.of("action", "must be cancel, purge, run-now, reschedule, retry or dismiss");
		};
		request.refuseOthers();
		return Progress.of(this.jobs.prepareBulk(action, search));
	}

	OperationResponseBody act(RouteRequest request) {
		UUID id = request.required("name", UUID.class);
		String action = request.required("action", String.class);
		Audit audit = request.audit();
		request.refuseOthers();
		return switch (action) {
			case "proceed" -> proceed(id, audit);
			case "discard" -> new ActionDescriptor(action, (this.jobs.discardBulk(id)) ? "discarded" : "nothing-to-do",
					audit.by(), null, null);
			default -> throw Refusal.of("action", "must be proceed or discard");
		};
	}

	private Progress proceed(UUID id, Audit audit) {
		long end = System.nanoTime() + WORK_PER_REQUEST.toNanos();
		BulkProgress progress;
		do {
			progress = this.jobs.proceedBulk(id, audit);
		}
		while (!progress.isDone() && System.nanoTime() - end < 0);
		return Progress.of(progress);
	}

	private record Progress(UUID id, String action, long total, long relatives, long applied, long skipped,
			boolean done) implements OperationResponseBody {
		static Progress of(BulkProgress progress) {
			return new Progress(progress.id(), progress.kind().label(), progress.total(), progress.relatives(),
					progress.applied(), progress.skipped(), progress.isDone());
		}
	}

}
