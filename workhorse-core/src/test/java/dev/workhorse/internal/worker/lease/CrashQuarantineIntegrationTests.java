package dev.workhorse.internal.worker.lease;

import java.util.List;

import dev.workhorse.internal.loop.NodeClock;
import dev.workhorse.internal.worker.AbstractPartsTests;
import dev.workhorse.internal.worker.attempt.Attempt;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link CrashQuarantine}.
 */
class CrashQuarantineIntegrationTests extends AbstractPartsTests {

	private CrashQuarantine quarantine;

	@BeforeEach
	void createQuarantine() {
		this.quarantine = new CrashQuarantine();
	}

	@Test
	void jobsRunTogetherBeforeTheirLastChance() {
		assertThat(hold(3, "crashes = 1")).allMatch(this::admit);
		assertThat(hold(1, "crashes = 2")).noneMatch(this::admit);
	}

	@Test
	void lastAttemptsRunTogetherAfterOneCrash() {
		assertThat(hold(3, "crashes = 1, attempt = 4")).allMatch(this::admit);
	}

	@Test
	void lastChanceBlocksOnlyRecoveredJobsThatWillRun() {
		assertThat(hold(1, "crashes = 2")).allMatch(this::admit);
		assertThat(hold(1, "crashes = 1")).noneMatch(this::admit);
		assertThat(hold(1, "crashes = 0")).allMatch(this::admit);
		assertThat(hold(1, "crashes = 3")).allMatch(this::admit);
		assertThat(hold(1, "crashes = 1, attempt = 5")).allMatch(this::admit);
	}

	@Test
	void nextJobIsReleasedOnceTheResultIsStored() {
		List<Attempt> attempts = hold(3, "crashes = 2");
		assertThat(attempts).map(this::admit).containsExactly(true, false, false);
		this.runner.run(attempts.get(0));
		assertThat(attempts.get(1).stage().hasEnded()).isFalse();
		this.recorder.runOnce();
		assertThat(attempts).map((attempt) -> attempt.stage().hasEnded()).containsExactly(true, true, false);
	}

	@Test
	void longJobBlocksNoOtherJob() {
		assertThat(hold(1, "crashes = 2")).allMatch(this::admit);
		NodeClock.advance(CrashQuarantine.MAX_QUARANTINE_DURATION);
		assertThat(hold(1, "crashes = 2")).allMatch(this::admit);
	}

	@Test
	void jobNearItsDeadlineDoesNotWait() {
		jobs(2, "crashes = 2");
		execute("update workhorse.job set options = options || jsonb_build_object('deadline', cast(? as text))",
				NOW.plus(CrashQuarantine.MAX_QUARANTINE_DURATION).minusSeconds(1).toString());
		assertThat(ownAll()).hasSize(2).allMatch(this::admit);
	}

	@Test
	void awaitedJobDoesNotWait() {
		List<Attempt> attempts = hold(2, "crashes = 2");
		this.awaited.add(attempts.get(1).jobId());
		assertThat(attempts).allMatch(this::admit);
	}

	@Test
	void waitingJobIsReleasedWhenSomebodyAwaitsIt() {
		List<Attempt> attempts = hold(3, "crashes = 2");
		assertThat(attempts).map(this::admit).containsExactly(true, false, false);
		this.quarantine.onAwaited(attempts.get(2).jobId());
		assertThat(attempts).map((attempt) -> attempt.stage().hasEnded()).containsExactly(false, false, true);
	}

	@Test
	void jobWhoseBeginningCannotBeStoredIsReleased() {
		Attempt attempt = hold(1, "crashes = 1").get(0);
		execute("update workhorse.job_run set fence = fence + 1");
		assertThat(admit(attempt)).isFalse();
		assertThat(attempt.stage().hasEnded()).isTrue();
	}

	private List<Attempt> hold(int count, String assignments) {
		jobs(count, assignments);
		List<Attempt> attempts = ownAll();
		assertThat(attempts).hasSize(count);
		return attempts;
	}

	private boolean admit(Attempt attempt) {
		return this.quarantine.admit(attempt, new PostgresLeases(this.jdbc, LEASE), this.awaited::contains);
	}

}
