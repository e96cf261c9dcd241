package dev.workhorse.internal.worker.recording;

import java.time.Duration;
import java.util.List;
import java.util.UUID;

import dev.workhorse.CoreDatabase;
import dev.workhorse.Debounce;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueOutcome;
import dev.workhorse.EnqueueResult;
import dev.workhorse.StoredState;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.worker.Attempts;
import dev.workhorse.internal.worker.attempt.Attempt;
import dev.workhorse.internal.worker.attempt.AttemptError;
import dev.workhorse.internal.worker.attempt.AttemptResult;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.JobFilter;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.Jobs;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A claim that is released before its handler begins does not hide an earlier start from
 * the job's key.
 */
class ReleasedClaimKeysIntegrationTests {

	private static final Audit ADA = new Audit("ada", "the provider hangs");

	private static final HandlerDefinition MAIL = HandlerDefinition.of("mail", String.class, (text, job) -> null);

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	private final String name = database.unique("mail");

	private final Jobs jobs = database.jobs();

	@ParameterizedTest
	@CsvSource({ "nothing, ACCEPTED", "released claim, ACCEPTED", "retry without a start, ACCEPTED", "abort, REPLAYED",
			"stop, REPLAYED", "retry, REPLAYED" })
	void cancellingFreesTheKeyOnlyIfTheJobNeverBegan(String before, EnqueueOutcome redelivery) {
		EnqueueOptions options = EnqueueOptions.idempotencyKey(this.name).queue(this.name);
		UUID id = request(options).jobId();
		bringAbout(before, id);
		claimAndRelease();
		this.jobs.cancel(id, ADA);
		assertThat(request(options).outcome()).isEqualTo(redelivery);
	}

	@ParameterizedTest
	@CsvSource({ "nothing, NON_REPLACEABLE", "abort, ACCEPTED", "stop, ACCEPTED" })
	void debouncedRequestAfterTheWindowIsDroppedOnlyIfTheJobNeverBegan(String before, EnqueueOutcome outcome) {
		EnqueueOptions options = EnqueueOptions
			.debounce(Debounce.reset(this.name, Duration.ofMinutes(1)).withoutFollowUp())
			.queue(this.name);
		UUID id = request(options).jobId();
		database.clock().advance(Duration.ofMinutes(2));
		database.jdbc().update("update workhorse.job_run set state = 'ready' where job_id = ?", id);
		bringAbout(before, id);
		claimAndRelease();
		assertThat(request(options).outcome()).isEqualTo(outcome);
	}

	private void bringAbout(String event, UUID id) {
		switch (event) {
			case "released claim" -> claimAndRelease();
			case "stop" -> record(AttemptResult.released(begin()));
			case "abort" -> {
				begin();
				JobSearch search = JobSearch.of(JobFilter.all()).among(List.of(id));
				assertThat(
						this.jobs.completeBulk(this.jobs.prepareBulk(BulkAction.abort(), search).id(), ADA).applied())
					.isOne();
				this.jobs.releaseLingeringHandlers(id, ADA);
			}
			case "retry" -> {
				record(AttemptResult.failed(begin(), AttemptError.json("declined", "No", null), Duration.ZERO));
				this.jobs.retry(id, this.name, ADA);
			}
			case "retry without a start" -> {
				StoredState.FAILED.bringAbout(database.jdbc(), id);
				// As after a failed prerequisite
				database.jdbc().update("update workhorse.job_outcome set started_at = null where job_id = ?", id);
				this.jobs.retry(id, this.name, ADA);
			}
			default -> assertThat(event).isEqualTo("nothing");
		}
	}

	private Attempt begin() {
		Attempt attempt = Attempts.claim(database, this.name, MAIL).get(0);
		assertThat(attempt.stage().begin()).isTrue();
		return attempt;
	}

	private void claimAndRelease() {
		Attempt attempt = Attempts.claim(database, this.name, MAIL).get(0);
		assertThat(new UnstartedJobs(Attempts.jdbc(database)).release(List.of(attempt.lease()))).hasSize(1);
	}

	private void record(AttemptResult result) {
		assertThat(Attempts.statements(database).record(List.of(result))).hasSize(1);
	}

	private EnqueueResult request(EnqueueOptions options) {
		return database.queue().enqueueWithResult("mail", "x", options);
	}

}
