package dev.workhorse.operations;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

import dev.workhorse.CoreDatabase;
import dev.workhorse.Debounce;
import dev.workhorse.EnqueueIdempotencyConflictException;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueOutcome;
import dev.workhorse.EnqueueResult;
import dev.workhorse.StoredState;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.internal.maintenance.Maintenance;
import dev.workhorse.internal.maintenance.RetentionSettings;
import dev.workhorse.internal.view.DeadLetter;
import dev.workhorse.internal.view.DeadLetterFilter;
import dev.workhorse.internal.view.OperatorJobs;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Race;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Listing dead letters and running them again.
 */
class DeadLettersIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	private final String type = database.unique("dead");

	private final OperatorJobs jobs = database.jobs();

	@Test
	void redriveIsANewJobLinkedBothWaysAndLeavesTheOldOneAndItsKeyAlone() {
		// seen elsewhere: inngest/inngest#593
		EnqueueOptions options = EnqueueOptions.idempotencyKey(this.type)
			.priority(4)
			.tags("a")
			.maxAttempts(7)
			.concurrencyKey("group")
			.deadline(Instant.now().plusSeconds(60));
		UUID dead = database.queue().enqueue(this.type, Map.of("n", 1), options);
		StoredState.FAILED.bringAbout(database.jdbc(), dead);
		// The job's row gets a new version, which older snapshots conflict with.
		String values = "select row_to_json(job)::text from workhorse.job where id = ?";
		String jobBefore = database.jdbc().queryForObject(values, String.class, dead);
		Map<String, @Nullable Object> before = database.snapshot(dead);
		Redrive redrive = this.jobs.redrive(dead, "request-" + this.type, new Audit("ada", "fixed the bug"));
		assertThat(redrive.created()).isTrue();
		assertThat(redrive.jobId()).isNotEqualTo(dead);
		assertThat(database.jdbc().queryForObject(values, String.class, dead)).isEqualTo(jobBefore);
		assertThat(database.snapshot(dead)).containsEntry("outcome", before.get("outcome")).containsEntry("run", null);
		assertThat(this.jobs.find(redrive.jobId())).get().satisfies((job) -> {
			assertThat(job.redriveOf()).isEqualTo(dead);
			assertThat(job.state()).isEqualTo(JobState.READY);
			assertThat(job.payload()).isEqualTo("{\"n\": 1}");
			assertThat(job.priority()).isEqualTo(4);
			assertThat(job.tags()).containsExactly("a");
			assertThat(job.maxAttempts()).isEqualTo(7);
		});
		assertThat(letters()).singleElement()
			.satisfies((letter) -> assertThat(letter.redrivenAs()).containsExactly(redrive.jobId()));
		assertThat(database.queue().enqueueWithResult(this.type, Map.of("n", 1), options))
			.isEqualTo(new EnqueueResult(dead, EnqueueOutcome.REPLAYED));
		assertThat(database.jdbc()
			.queryForObject("select details::text from workhorse.job_event where job_id = ? and kind = 'redriven'",
					String.class, dead))
			.contains("ada", "fixed the bug");
	}

	@Test
	void sameRequestIdAnswersWithTheSameJobAndAnotherJobIsAConflict() {
		UUID first = dead();
		UUID second = dead();
		Redrive redrive = this.jobs.redrive(first, "same-" + this.type, new Audit("ada", "reason"));
		assertThat(this.jobs.redrive(first, "same-" + this.type, new Audit("bob", "again")))
			.isEqualTo(new Redrive(redrive.jobId(), false));
		assertThatExceptionOfType(EnqueueIdempotencyConflictException.class)
			.isThrownBy(() -> this.jobs.redrive(second, "same-" + this.type, new Audit("ada", "reason")))
			.satisfies((ex) -> assertThat(ex.fields()).containsExactly("jobId"));
		assertThat(this.jobs.redrive(first, "other-" + this.type, new Audit("ada", "once more")).created()).isTrue();
	}

	@Test
	void racingRedrivesOfOneRequestMakeOneJob() throws Exception {
		UUID dead = dead();
		Race.Outcomes<Redrive> outcomes = Race.of(16)
			.run(() -> this.jobs.redrive(dead, "race-" + this.type, new Audit("ada", "reason")));
		assertThat(outcomes.failures()).isEmpty();
		assertThat(outcomes.values()).extracting(Redrive::jobId).containsOnly(outcomes.values().get(0).jobId());
		assertThat(outcomes.values()).filteredOn(Redrive::created).hasSize(1);
	}

	@Test
	void onlyAFailedJobCanBeRedriven() {
		UUID ready = database.queue().enqueue(this.type, 1);
		assertThatExceptionOfType(NotADeadLetterException.class)
			.isThrownBy(() -> this.jobs.redrive(ready, "r", new Audit("ada", "reason")))
			.withMessageContaining("Jobs.find");
		assertThatExceptionOfType(NotADeadLetterException.class)
			.isThrownBy(() -> this.jobs.redrive(UUID.randomUUID(), "r", new Audit("ada", "reason")));
	}

	@Test
	void supersededJobIsNoDeadLetter() {
		UUID old = invoke("pending", InvokeOptions.dedupeKey("k"));
		StoredState.RUNNING.bringAbout(database.jdbc(), old);
		UUID current = invoke("paid", InvokeOptions.dedupeKey("k"));
		assertThat(this.jobs.find(old).orElseThrow().state()).isEqualTo(JobState.FAILED);
		assertThat(letters()).isEmpty();
		assertThat(this.jobs.redriveAll(filter(), "bulk", new Audit("ada", "outage"), false)).isZero();
		assertRefused(old, current);
	}

	@Test
	void deadLetterWhoseKeyANewerJobHasTakenIsNotRedriven() {
		UUID old = invoke("pending", InvokeOptions.latest("k"));
		StoredState.FAILED.bringAbout(database.jdbc(), old);
		UUID current = invoke("paid", InvokeOptions.latest("k"));
		StoredState.FAILED.bringAbout(database.jdbc(), current);
		assertThat(letters()).extracting(DeadLetter::newerJob).containsExactlyInAnyOrder(null, current);
		assertRefused(old, current);
		assertThat(this.jobs.redriveAll(filter(), "bulk", new Audit("ada", "outage"), true)).isEqualTo(1);
		assertThat(this.jobs.redriveAll(filter(), "bulk", new Audit("ada", "outage"), false)).isEqualTo(1);
		assertThat(database.jdbc()
			.queryForList("select redrive_of from workhorse.job where type = ? and redrive_of is not null", UUID.class,
					this.type))
			.containsExactly(current);
	}

	@Test
	void deadLetterWhoseDebounceKeyANewerJobHasTakenIsNotRedrivenEvenIfItsWindowWasLongOver() {
		EnqueueOptions options = EnqueueOptions.debounce(Debounce.reset(this.type, Duration.ofMillis(1)));
		UUID old = database.queue().enqueue(this.type, "pending", options);
		StoredState.FAILED.bringAbout(database.jdbc(), old);
		database.jdbc()
			.update("update workhorse.job set key_expires_at = key_expires_at - interval '1 hour' where id = ?", old);
		new Maintenance(database.dataSource(), "workhorse", RetentionSettings.DEFAULTS).run();
		UUID current = database.queue().enqueue(this.type, "paid", options);
		assertThat(current).isNotEqualTo(old);
		assertRefused(old, current);
	}

	@Test
	void deadLetterWhoseKeyWasReleasedAndTakenByANewerJobIsNotRedriven() {
		Audit audit = new Audit("ada", "outage");
		UUID old = invoke("pending", InvokeOptions.dedupeKey("k"));
		StoredState.FAILED.bringAbout(database.jdbc(), old);
		assertThat(invoke("paid", InvokeOptions.dedupeKey("k"))).as("retained").isEqualTo(old);
		assertThat(this.jobs.releaseKeyOf(old, audit)).isTrue();
		assertThat(this.jobs.releaseKeyOf(old, audit)).as("once more").isFalse();
		new Maintenance(database.dataSource(), "workhorse", RetentionSettings.DEFAULTS).run();
		assertThat(this.jobs.redriveAll(filter(), "bulk", audit, true)).as("nobody has taken it").isEqualTo(1);
		UUID current = invoke("paid", InvokeOptions.dedupeKey("k"));
		assertThat(current).isNotEqualTo(old);
		assertRefused(old, current);
		assertThat(this.jobs.redriveAll(filter(), "bulk", audit, false)).isZero();
	}

	@Test
	void racingRedrivesOfAllRunEachDeadLetterOnce() throws Exception {
		for (int i = 0; i < 20; i++) {
			dead();
		}
		Race.Outcomes<Long> outcomes = Race.of(8)
			.run((thread) -> this.jobs.redriveAll(filter(), "bulk-" + thread, new Audit("ada", "reason"), false));
		assertThat(outcomes.failures()).isEmpty();
		assertThat(outcomes.values().stream().mapToLong(Long::longValue).sum()).isEqualTo(20);
		assertThat(live()).isEqualTo(20);
	}

	private void assertRefused(UUID old, UUID newer) {
		assertThatExceptionOfType(NotADeadLetterException.class)
			.isThrownBy(() -> this.jobs.redrive(old, "refused-" + this.type, new Audit("ada", "outage")))
			.withMessageContaining(newer.toString())
			.returns(newer, NotADeadLetterException::newerJob);
	}

	@Test
	void redriveHandsTheDedupeKeyToTheNewJob() {
		UUID dead = invoke("1", InvokeOptions.dedupeKey("k"));
		StoredState.FAILED.bringAbout(database.jdbc(), dead);
		UUID redriven = this.jobs.redrive(dead, "key-" + this.type, new Audit("ada", "fixed")).jobId();
		StoredState.RUNNING.bringAbout(database.jdbc(), redriven);
		UUID next = invoke("2", InvokeOptions.latest("k"));
		assertThat(this.jobs.find(next).orElseThrow().state()).as("behind the redriven one")
			.isEqualTo(JobState.WAITING);
		assertThat(this.jobs.redrive(dead, "key-" + this.type, new Audit("ada", "once more")))
			.isEqualTo(new Redrive(redriven, false));
		assertRefused(dead, redriven);
	}

	@Test
	@Tag(Kind.PROCESS)
	void redriveAgainstAnInvokeOfTheSameKeyNeverRunsTheOldPayloadBesideTheNew() {
		for (int round = 0; round < 50; round++) {
			InvokeOptions options = InvokeOptions.latest("race-" + round);
			String request = "race-" + round + "-" + this.type;
			UUID dead = invoke("old", options);
			StoredState.FAILED.bringAbout(database.jdbc(), dead);
			Race.Outcomes<UUID> outcomes = Race.of(2)
				.run((thread) -> (thread == 0) ? invoke("new", options)
						: this.jobs.redrive(dead, request, new Audit("ada", "reason")).jobId());
			assertThat(outcomes.failures()).allMatch(NotADeadLetterException.class::isInstance);
			assertThat(database.jdbc()
				.queryForList("select payload #>> '{}' from workhorse.job join workhorse.job_run on job_id = id "
						+ "where job.type = ?", String.class, this.type))
				.containsExactly("new");
			this.jobs.purge("default", new Audit("test", "next round"));
		}
	}

	private UUID invoke(String payload, InvokeOptions options) {
		return Objects.requireNonNull(database.conductor().invoke(this.type, payload, options));
	}

	@Test
	void pagesCoverAllAndFiltersNarrow() {
		List<UUID> dead = new ArrayList<>();
		for (int i = 0; i < 7; i++) {
			dead.add(dead());
		}
		List<UUID> paged = new ArrayList<>();
		Page<DeadLetter> page = this.jobs.deadLetters(filter(), null, 3);
		page.items().forEach((letter) -> paged.add(letter.id()));
		while (page.next() != null) {
			page = this.jobs.deadLetters(filter(), page.next(), 3);
			page.items().forEach((letter) -> paged.add(letter.id()));
		}
		assertThat(paged).doesNotHaveDuplicates().containsExactlyInAnyOrderElementsOf(dead);
		assertThat(this.jobs.deadLetters(filter().inQueue("elsewhere"), null, 10).items()).isEmpty();
		assertThat(this.jobs.deadLetters(filter().withError("java.lang.Nothing"), null, 10).items()).isEmpty();
		assertThat(this.jobs
			.deadLetters(filter().failedBetween(Instant.EPOCH, Instant.now().minusSeconds(3_600)), null, 10)
			.items()).isEmpty();
		assertThat(this.jobs
			.deadLetters(filter().failedBetween(Instant.now().minusSeconds(3_600), Instant.now().plusSeconds(60)), null,
					10)
			.items()).hasSize(7);
	}

	@Test
	void redriveOfAllCountsFirstAndThenRunsEachOnce() {
		for (int i = 0; i < 5; i++) {
			dead();
		}
		assertThat(this.jobs.redriveAll(filter(), "bulk", new Audit("ada", "reason"), true)).isEqualTo(5);
		assertThat(live()).isZero();
		assertThat(this.jobs.redriveAll(filter(), "bulk", new Audit("ada", "reason"), false)).isEqualTo(5);
		assertThat(this.jobs.redriveAll(filter(), "bulk", new Audit("ada", "reason"), false)).isZero();
		assertThat(live()).isEqualTo(5);
	}

	private long live() {
		Long live = database.jdbc()
			.queryForObject("select count(*) from workhorse.job_run where type = ?", Long.class, this.type);
		return (live != null) ? live : -1;
	}

	private DeadLetterFilter filter() {
		return DeadLetterFilter.all().ofType(this.type);
	}

	private List<DeadLetter> letters() {
		return this.jobs.deadLetters(filter(), null, 10).items();
	}

	private UUID dead() {
		UUID job = database.queue().enqueue(this.type, 1);
		StoredState.FAILED.bringAbout(database.jdbc(), job);
		return job;
	}

}
