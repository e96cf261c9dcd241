package dev.workhorse.internal.worker.dispatch;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.Idempotency;
import dev.workhorse.internal.worker.Attempts;
import dev.workhorse.internal.worker.Nodes;
import dev.workhorse.internal.worker.attempt.Attempt;
import dev.workhorse.internal.worker.attempt.AttemptResult;
import dev.workhorse.internal.worker.claim.ClaimRequest;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.JobState;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A job that is claimed ahead and has not begun is a waiting job.
 */
@Tag(Kind.EXHAUSTIVE)
class UnstartedJobsIntegrationTests {

	private static final Audit AUDIT = new Audit("ada", "Wrong jobs");

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	@AutoClose
	private final Nodes nodes = new Nodes(database);

	private final String queue = database.unique("queue");

	private final EnqueueOptions keyed = EnqueueOptions.idempotency(Idempotency.key(this.queue)).queue(this.queue);

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void jobsBehindASlowHandlerAreReleasedWithoutAHeartbeatAndNeverBeginAfterAPurge(boolean purge) {
		String running = "job_run where state = 'running' and queue = '" + this.queue + "'";
		database.queue()
			.enqueueAll(IntStream.range(0, 1_000)
				.mapToObj((i) -> new EnqueueRequest("work", i, EnqueueOptions.defaults().queue(this.queue)))
				.toList());
		Semaphore gate = new Semaphore(0);
		AtomicInteger begun = new AtomicInteger();
		Workhorse worker = this.nodes.start((node) -> node.lease(Duration.ofHours(1))
			.workOn(this.queue, 1)
			.handler(Nodes.handling("work", Integer.class, (payload, job) -> {
				begun.incrementAndGet();
				if (database.count(running + " and job_id > '" + job.jobId() + "'") > 0) {
					gate.acquire();
				}
				return null;
			})));
		Polling.await().until(gate::hasQueuedThreads);
		int before = begun.get();
		if (purge) {
			worker.jobs().purge(this.queue, AUDIT);
			gate.release(1_000);
		}
		Polling.await().until(() -> database.count(running) == ((purge) ? 0 : 1));
		assertThat(begun).hasValue(before);
		assertThat(database.count("job_run where state = 'ready' and attempt > 0 and queue = '" + this.queue + "'"))
			.isZero();
	}

	@Test
	void purgeRemovesItWhenItIsReleased() {
		Attempt attempt = claimAhead();
		database.jobs().purge(this.queue, AUDIT);
		UUID later = database.queue().enqueue("work", 2, EnqueueOptions.defaults().queue(this.queue));
		record(AttemptResult.released(attempt));
		assertThat(database.jobs().find(attempt.jobId())).isEmpty();
		assertThat(database.jobs().find(later)).isPresent();
	}

	@Test
	void purgeLeavesItIfItBegins() {
		Attempt attempt = claimAhead();
		attempt.stage().begin();
		database.jobs().purge(this.queue, AUDIT);
		record(AttemptResult.retried(attempt, "{}", Duration.ZERO, Duration.ZERO));
		record(AttemptResult.released(claimAhead()));
		assertThat(this.nodes.job(attempt.jobId()).state()).isEqualTo(JobState.READY);
	}

	@Test
	void cancellationFreesItsKey() {
		Attempt attempt = claimAhead();
		database.jobs().cancel(attempt.jobId(), AUDIT);
		record(AttemptResult.released(attempt));
		assertThat(this.nodes.job(attempt.jobId()).state()).isEqualTo(JobState.CANCELLED);
		assertThat(database.queue().enqueue("work", 1, this.keyed)).isNotEqualTo(attempt.jobId());
	}

	private Attempt claimAhead() {
		database.queue().enqueue("work", 1, this.keyed);
		ClaimRequest request = new ClaimRequest(this.queue, List.of("work"), List.of("work"), 1,
				ClaimRequest.FROM_START);
		return Attempts.of(database, Attempts.claim(database, UUID.randomUUID(), request).jobs().get(0),
				Nodes.handling("work", Integer.class, (payload, job) -> null));
	}

	private static void record(AttemptResult result) {
		assertThat(Attempts.statements(database).record(List.of(result))).hasSize(1);
	}

}
