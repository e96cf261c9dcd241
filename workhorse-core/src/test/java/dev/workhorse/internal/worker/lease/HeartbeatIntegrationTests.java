package dev.workhorse.internal.worker.lease;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;

import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.durable.Lease;
import dev.workhorse.internal.loop.NodeClock;
import dev.workhorse.internal.worker.AbstractPartsTests;
import dev.workhorse.internal.worker.attempt.Attempt;
import dev.workhorse.internal.worker.claim.QueueSettings;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests what a {@link Heartbeat} does to the attempts of its node, and when the node
 * recovers those of others.
 */
class HeartbeatIntegrationTests extends AbstractPartsTests {

	private Heartbeat heartbeat;

	private LeaseRecoverer recoverer;

	@BeforeEach
	void start() {
		PostgresLeases leases = new PostgresLeases(this.jdbc, LEASE);
		this.heartbeat = new Heartbeat(
				new PostgresLeases.Node(NODE, "node", Map.of("q", QueueSettings.DEFAULTS.toJson()), 1, this.handlers),
				LEASE, leases, this.owned, this.attempts);
		this.heartbeat.assumeBeatenForWholeLease();
		this.recoverer = new LeaseRecoverer(leases, this.heartbeat, this.listeners);
	}

	@Test
	void pauseReleasesJobsThatHaveNotBegunExceptTheProbe() {
		Attempt waiting = attempt();
		Attempt probe = probe();
		this.heartbeat.runOnce();
		assertThat(waiting.stage().hasEnded()).isFalse();
		pause("probe_at = ?", NOW);
		this.heartbeat.runOnce();
		assertThat(waiting.stage().hasEnded()).isTrue();
		assertThat(probe.stage().hasEnded()).isFalse();
	}

	@Test
	void jobThatGotNoThreadIsReleased() {
		Attempt waiting = attempt();
		beatAfter(this.heartbeat.interval());
		assertThat(waiting.stage().hasEnded()).isTrue();
	}

	@Test
	void leaseOfADroppedResultIsGivenUp() {
		Attempt attempt = attempt();
		attempt.stage().begin();
		attempt.stage().end();
		this.heartbeat.runOnce();
		assertThat(this.owned.all()).containsExactly(attempt);
		Attempt.markResultsUnstored(List.of(attempt), new OutOfMemoryError("Staged"));
		this.heartbeat.runOnce();
		assertThat(this.owned.all()).isEmpty();
	}

	@Test
	void oldRequestsAreForgotten() {
		UUID job = job();
		this.owned.onCancelRequested(job, false);
		beatAfter(LEASE);
		assertThat(attempt(job).isCancelled()).isFalse();
	}

	@Test
	void requestToCancelReachesItsAttempt() {
		Attempt asked = attempt();
		Attempt other = attempt();
		setRun(asked.jobId(), "cancel_request = '{}'");
		this.heartbeat.runOnce();
		assertThat(List.of(asked, other)).extracting(Attempt::isCancelled).containsExactly(true, false);
	}

	@Test
	void lockedRunKeepsItsLease() {
		Attempt attempt = attempt();
		whileLocked("select from workhorse.job_run for update", this.heartbeat::runOnce);
		assertThat(attempt.context().isLeaseLost()).isFalse();
	}

	@Test
	void attemptThatHasEndedMeanwhileIsLeftToTheRecorder() {
		Attempt ended = attempt();
		Attempt running = attempt();
		this.runner.run(ended);
		execute("update workhorse.job_run set fence = fence + 1");
		this.heartbeat.runOnce();
		assertThat(List.of(ended, running)).extracting((each) -> each.context().isLeaseLost())
			.containsExactly(false, true);
		assertThat(running.context().isSuperseded()).isFalse();
		assertThat(running.isCancelled()).isFalse();
	}

	@Test
	void attemptOfAnErasedJobIsCancelled() {
		Attempt attempt = attempt();
		setRun(attempt.jobId(), "fence = fence + 1");
		setJob(attempt.jobId(), "options = '{\"erased\": true}'");
		this.heartbeat.runOnce();
		assertThat(attempt.isCancelled()).isTrue();
		assertThat(this.told).isEmpty();
	}

	@Test
	void nodeIsSteadyOnlyALeaseAfterAnOutage() {
		assertThat(this.heartbeat.hasBeatenForWholeLease()).isTrue();
		NodeClock.advance(LEASE);
		assertThat(this.heartbeat.hasBeatenForWholeLease()).isFalse();
		this.heartbeat.runOnce();
		beatAfter(this.heartbeat.interval());
		beatAfter(this.heartbeat.interval());
		assertThat(this.heartbeat.hasBeatenForWholeLease()).isFalse();
		beatAfter(this.heartbeat.interval());
		assertThat(this.heartbeat.hasBeatenForWholeLease()).isTrue();
	}

	@Test
	void nodeThatIsNotSteadyRecoversNothing() {
		running("lease_until = ?, worker = ?", at(-1), newId());
		lingering("queue = 'other', worker = ?", newId());
		assertThat(this.recoverer.recover(false)).isEmpty();
		NodeClock.advance(LEASE);
		assertThat(this.recoverer.recover(true)).isEmpty();
		this.heartbeat.assumeBeatenForWholeLease();
		assertThat(this.recoverer.recover(true)).containsExactlyInAnyOrder("q", "other");
	}

	@Test
	void manualNodeLeavesLingeringHandlersToTheWorkers() {
		lingering("queue = 'other', worker = ?", newId());
		this.heartbeat.assumeHeartbeatSucceeded();
		assertThat(this.recoverer.recover(true)).isEmpty();
	}

	@Test
	void searchThatWaitedThroughAnOutageRecoversNothing() {
		running("lease_until = ?, worker = ?", at(-1), newId());
		CompletableFuture<Set<String>> recovered = inTransaction(() -> {
			execute("lock table workhorse.worker");
			CompletableFuture<Set<String>> waiting = CompletableFuture.supplyAsync(() -> this.recoverer.recover(true));
			this.database.awaitLockWaiters(1);
			NodeClock.advance(LEASE);
			return waiting;
		});
		assertThat(recovered.join()).isEmpty();
	}

	@Test
	void liveNodeGetsTwoHeartbeatsToRenewItsLease() {
		this.heartbeat.runOnce();
		running("lease_until = ?", at(-1));
		assertThat(this.recoverer.recover(true)).isEmpty();
		beatAfter(this.heartbeat.interval());
		assertThat(this.recoverer.recover(true)).isEmpty();
		beatAfter(this.heartbeat.interval());
		assertThat(this.recoverer.recover(true)).containsExactly("q");
	}

	@Test
	void nodeThatStartsIsSteadyUntilAHeartbeatFails() {
		Heartbeat started = new Heartbeat(null, LEASE, new PostgresLeases(this.jdbc, LEASE), this.owned, this.attempts);
		AtomicReference<Runnable> round = new AtomicReference<>();
		started.runOn((next, delay) -> {
			round.set(next);
			return new CompletableFuture<Void>();
		});
		started.start();
		assertThat(started.hasBeatenForWholeLease()).isTrue();
		// fails, because it has no node to describe
		round.get().run();
		assertThat(started.hasBeatenForWholeLease()).isFalse();
	}

	@Test
	void nodeReportsOnlyBatchHandlersWithABatchLinger() {
		handle(batchOf(5, (items) -> {
		}));
		handle(HandlerDefinition.ofBatch("mail", Integer.class, 5, (items) -> {
		}).linger(MINUTE));
		this.heartbeat.runOnce();
		assertThat(select("select jsonb_object_keys(batch_linger) from workhorse.worker").column())
			.containsExactly("mail");
	}

	@Test
	void recoveryFirstEndsTheTransactionThatLockedTheRun() throws SQLException {
		node(NODE, at(-1));
		Lease lease = running("lease_until = ?", at(-1));
		try (Connection frozen = this.database.database().newConnection()) {
			frozen.setAutoCommit(false);
			new JdbcTemplate(new SingleConnectionDataSource(frozen, true))
				.queryForList("select workhorse.mark_transaction(job_id, fence) from workhorse.job_run for update");
			// a session ends some time after it is told to
			Polling.await("the recovery").until(() -> !this.recoverer.recover(true).isEmpty());
		}
		assertThat(run(lease.jobId(), "state")).containsExactly("ready");
	}

	private void beatAfter(Duration time) {
		NodeClock.advance(time);
		this.heartbeat.runOnce();
	}

}
