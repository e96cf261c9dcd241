package dev.workhorse.internal.worker.pause;

import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

import dev.workhorse.internal.durable.Lease;
import dev.workhorse.internal.worker.AbstractStatementTests;
import dev.workhorse.internal.worker.Rows;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * How a breaker opens, lets jobs probe, and closes in the database.
 */
class ProbeStatementsIntegrationTests extends AbstractStatementTests {

	@Test
	void openBreakerIsNotOpenedAgain() {
		pause("until = ?, probe_at = ?, probes = 3", NOW, at(8));
		open();
		assertThat(breaker()).containsExactly(at(8), 3);
	}

	@Test
	void openingKeepsAnotherPauseAndForgetsEarlierProbes() {
		pause("until = ?, probes = 3, probed = ?", at(60), List.of(newId()));
		open();
		assertThat(breaker()).containsExactly(at(1), 0);
		assertThat(select("select until, source, probed from workhorse.queue_control").row()).containsExactly(at(60),
				"operator", List.of());
	}

	@ParameterizedTest
	@CsvSource({ "0, 0, 1", "1, 0, 0", "0, 1, 0" })
	void probeWaitsForItsTimeAndForTheEndOfThePause(int probeAt, int until, int locked) {
		pause("probe_at = ?, until = ?", at(probeAt), at(until));
		assertThat(lock("q").count()).isEqualTo(locked);
		assertThat(lock("other").count()).isZero();
	}

	@ParameterizedTest
	@CsvSource({ "-299, 7, 0", "-300, 7, 1", "-1, 8, 1" })
	void probeWaitsForTheLastOneUntilThatHangsOrLosesItsLease(int startedAt, int fence, int locked) {
		probing(running("started_at = ?, fence = ?", at(startedAt), fence));
		assertThat(lock("q").count()).isEqualTo(locked);
	}

	@Test
	void breakerThatAnotherNodeHasLockedIsSkipped() {
		pause("probe_at = ?, until = ?", NOW, NOW);
		assertThat(whileLocked("select from workhorse.queue_control for update", () -> lock("q")).count()).isZero();
	}

	@ParameterizedTest
	@CsvSource({ "0, 2", "4, 32", "5, 60", "31, 60" })
	void waitDoublesUpToAMinute(int probes, int seconds) {
		pause("probe_at = ?, probes = ?", NOW, probes);
		statement("worker/claim/start-probe").with("queue", "q").with(running()).run();
		assertThat(breaker()).containsExactly(at(seconds), probes + 1);
	}

	@Test
	void breakerRemembersTheLastHundredProbes() {
		List<UUID> earlier = Stream.generate(this::newId).limit(100).toList();
		pause("probe_at = ?, probed = ?", NOW, earlier);
		Lease probe = running();
		statement("worker/claim/start-probe").with("queue", "q").with(probe).run();
		assertThat(
				select("select cardinality(probed), probed[1], probed[100], probe_fence from workhorse.queue_control")
					.row())
			.containsExactly(100, probe.jobId(), earlier.get(98), FENCE);
	}

	@Test
	void successOfAnyProbeClosesTheBreaker() {
		probing(running());
		end(running(), true);
		assertThat(breaker().get(0)).isNull();
	}

	@Test
	void onlyTheLatestProbeMakesTheNextOneDueByShowingNothing() {
		Lease latest = running();
		probing(latest);
		end(running(), false);
		end(new Lease(latest.jobId(), FENCE - 1), false);
		assertThat(breaker()).containsExactly(at(-1), 3);
		end(latest, false);
		assertThat(breaker()).containsExactly(NOW, 2);
	}

	@Test
	void successThatDoesNotCloseStartsTheProbesOverAndLeavesOnlyFailedJobs() {
		UUID failed = job();
		open(failed);
		execute("update workhorse.queue_control set probes = 5");
		Lease probe = running();
		statement("worker/claim/start-probe").with("queue", "q").with(probe).run();
		statement("worker/pause/end-probe").with("queue", "q")
			.with(probe)
			.with("succeeded", true)
			.with("closes", false)
			.run();
		assertThat(select("select probe_at, probes, probed, probe_fence from workhorse.queue_control").row())
			.containsExactly(NOW, 0, List.of(failed), null);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void probeWaitsUntilTheResultOfTheLastOneIsRecorded(boolean succeeded) {
		Lease probe = running();
		probing(probe);
		statement("worker/pause/end-probe").with("queue", "q")
			.with(probe)
			.with("succeeded", succeeded)
			.with("closes", false)
			.run();
		assertThat(lock("q").count()).isZero();
		execute("update workhorse.job_run set state = 'ready', worker = null, lease_until = null");
		assertThat(lock("q").count()).isOne();
	}

	@Test
	void probeOfAnEarlierOutageIsNotWaitedFor() {
		Lease probe = running();
		probing(probe);
		end(probe, false);
		end(probe, true);
		execute("update workhorse.queue_control set probe_at = until");
		assertThat(lock("q").count()).isOne();
	}

	@Test
	void jobThatOpenedTheBreakerIsNotTakenForARunningProbe() {
		UUID failed = running().jobId();
		pause("until = ?, probe_fence = ?", NOW, FENCE);
		open(failed);
		assertThat(select("select probed, probe_fence from workhorse.queue_control").row())
			.containsExactly(List.of(failed), null);
	}

	@Test
	void probeThatShowsNothingDoesNotReopenAClosedBreaker() {
		Lease probe = running();
		probing(probe);
		execute("update workhorse.queue_control set probe_at = null");
		end(probe, false);
		assertThat(breaker().get(0)).isNull();
	}

	@Test
	void probeLeavesTheBreakersOfOtherQueuesAlone() {
		Lease probe = running();
		probing(probe);
		statement("worker/claim/start-probe").with("queue", "other").with(probe).run();
		statement("worker/pause/end-probe").with("queue", "other")
			.with(probe)
			.with("succeeded", true)
			.with("closes", true)
			.run();
		assertThat(breaker()).containsExactly(at(-1), 3);
	}

	private void probing(Lease probe) {
		pause("probe_at = ?, until = ?, probes = 3, probed = ?, probe_fence = ?", at(-1), NOW, List.of(probe.jobId()),
				probe.fence());
	}

	private void open(UUID... failed) {
		statement("worker/pause/open-breaker").with("queue", "q")
			.with("reason", "failures")
			.with("job_ids", List.of(failed))
			.run();
	}

	private Rows lock(String queue) {
		return statement("worker/claim/lock-probe").with("queue", queue).run();
	}

	private void end(Lease probe, boolean succeeded) {
		statement("worker/pause/end-probe").with("queue", "q")
			.with(probe)
			.with("succeeded", succeeded)
			.with("closes", succeeded)
			.run();
	}

	private List<Object> breaker() {
		return select("select probe_at, probes from workhorse.queue_control").row();
	}

}
