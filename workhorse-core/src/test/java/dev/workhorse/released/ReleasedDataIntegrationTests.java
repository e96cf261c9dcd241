package dev.workhorse.released;

import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;

import dev.workhorse.EnqueueIdempotencyConflictException;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.view.DeadLetter;
import dev.workhorse.internal.view.DeadLetterFilter;
import dev.workhorse.internal.view.OperatorJobs;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.JobDetails;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.JobStep;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.runtime.WorkhorseBuilder;
import dev.workhorse.testsupport.DatabaseClock;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Continues the work in the database of each release. That a node can apply the same
 * upgrades with Liquibase is shown by {@code ReleasedSchemaIntegrationTests}.
 */
@Tag(Kind.COMPATIBILITY)
class ReleasedDataIntegrationTests {

	private static final Audit AUDIT = new Audit("operator", "test");

	private final List<Version8Calls.Invoice> booked = new CopyOnWriteArrayList<>();

	@AutoClose
	private TestDatabase database;

	private JdbcTemplate jdbc;

	private DatabaseClock clock;

	private Workhorse node;

	private List<UUID> storedJobs;

	private List<UUID> liveJobs;

	@AfterEach
	void stop() {
		this.node.stop(Duration.ofSeconds(10));
	}

	@ParameterizedTest
	@EnumSource
	void everyKeyAnswersAndEveryJobFinishesWithItsSteps(ReleasedDump dump) throws Exception {
		upgrade(dump);
		assertJobsAreReadable(dump);
		assertThat(this.jdbc.queryForObject("select upgraded from workhorse.key_secret", Boolean.class))
			.isEqualTo(dump.version() < 3);
		assertKeysAnswer(dump);
		Version2Checks version2 = new Version2Checks(this.node, this::answer);
		if (dump.version() >= 2) {
			version2.assertReadable();
			version2.assertSignalsAndRetriesAreRepeats();
			version2.unblockJobs(bulkAction("kind = 'run-now'"));
		}
		Version3Checks version3 = new Version3Checks(this.node, this::answer);
		if (dump.version() >= 3) {
			version3.assertReadable();
			version3.assertErasedJobStaysErased();
			version3.unblockJobs();
		}
		Version4Checks version4 = new Version4Checks(this.node, this::answer);
		if (dump.version() >= 4) {
			version4.assertReadable();
			version4.assertCountedErasureContinues(bulkAction("kind = 'erase' and criteria ->> 'tag' is not null"));
		}
		Version5Checks version5 = new Version5Checks(this.node, this.jdbc, this::answer);
		if (dump.version() >= 5) {
			version5.assertReadable();
		}
		Version6Checks version6 = new Version6Checks(this.node, this::answer);
		if (dump.version() >= 6) {
			version6.assertReadable(bulkAction("kind = 'cancel'"));
			version6.assertCountedAbortContinues(bulkAction("kind = 'abort' and applied = 0"));
		}
		Version7Checks version7 = new Version7Checks(this.node, this::answer);
		if (dump.version() >= 7) {
			version7.assertPausesHoldTheirJobs();
			version7.resumeType();
		}
		Version10Checks version10 = new Version10Checks(this.node, this::answer);
		if (dump.version() >= 10) {
			version10.assertReadable(this.jdbc);
			Version10Checks.assertListenerIsKnown(this.database.dataSource());
			version10.answerQuestion();
		}
		finishJobs();
		assertResults(dump);
		if (dump.version() >= 2) {
			version2.assertResults();
		}
		if (dump.version() >= 3) {
			version3.assertResults();
		}
		if (dump.version() >= 4) {
			version4.assertResults();
			version4.assertErasureFindsTheChildOfThePurgedJob();
		}
		if (dump.version() >= 5) {
			version5.assertResults();
		}
		if (dump.version() >= 6) {
			version6.assertResults();
			version6.assertKeysEndWithTheirJobs();
			version6.assertStartByHandIsARepeat();
		}
		if (dump.version() >= 7) {
			version7.assertResults();
			version7.assertCopyIsARepeatAndLinkedToItsDeadLetter();
		}
		if (dump.version() >= 8) {
			Version8Checks version8 = new Version8Checks(this.node, this::answer);
			version8.assertJobsRanWithTheirKeys();
			version8.assertPendingEventsRanInOrder(this.booked);
		}
		if (dump.version() >= 10) {
			version10.assertResults();
		}
	}

	@ParameterizedTest
	@EnumSource(names = "VERSION_10")
	void cancelledJobGetsTheFailureJobThatItsReleaseHasDeclared(ReleasedDump dump) throws Exception {
		upgrade(dump);
		new Version10Checks(this.node, this::answer)
			.assertCancellationIsUndone(dump.builder(this.database.dataSource()).build());
	}

	@ParameterizedTest
	@EnumSource(names = { "VERSION_5", "VERSION_6", "VERSION_7", "VERSION_8", "RELEASE_10", "RELEASE_11", "VERSION_9",
			"VERSION_10" })
	void jobsOfTheReleaseHangByWhatItHasStored(ReleasedDump dump) throws Exception {
		upgrade(dump);
		new Version5Checks(this.node, this.jdbc, this::answer).assertJobsHangByTheStoredRunTimeAndTimeout(this.clock);
	}

	@ParameterizedTest
	@EnumSource(names = { "VERSION_8", "VERSION_8_WITH_PEPPER", "RELEASE_10", "RELEASE_10_WITH_PEPPER", "RELEASE_11",
			"VERSION_9", "VERSION_10" })
	void keysAnswerAfterTheApplicationHasDroppedItsDefaultConcurrencyKeys(ReleasedDump dump) throws Exception {
		upgrade(dump);
		Workhorse withoutResolver = dump.builder(this.database.dataSource()).build();
		new Version8Checks(withoutResolver, this::answer).assertKeysAnswerWithoutAnnotationAndResolver();
	}

	@ParameterizedTest
	@EnumSource(names = { "VERSION_8", "VERSION_8_WITH_PEPPER", "RELEASE_10", "RELEASE_10_WITH_PEPPER", "RELEASE_11",
			"VERSION_9", "VERSION_10" })
	void plannedJobIsFoundAndCancelledByItsBusinessId(ReleasedDump dump) throws Exception {
		upgrade(dump);
		new Version8Checks(this.node, this::answer).assertPlannedJobIsFoundAndCancelled();
	}

	@ParameterizedTest
	@EnumSource(names = { "RELEASE_10", "RELEASE_10_WITH_PEPPER", "RELEASE_11", "VERSION_9", "VERSION_10" })
	void countedErasureOfACustomerSparesTheJobThatNowHasAnotherKey(ReleasedDump dump) throws Exception {
		upgrade(dump);
		this.node.jobs()
			.completeBulk(bulkAction("coalesce(criteria -> 'with-key', criteria) -> 'concurrency-key' is not null"),
					AUDIT);
		assertThat(job(answer("same-customer")).erasure()).isNotNull();
		assertThat(job(answer("new-customer")).erasure()).isNull();
	}

	@ParameterizedTest
	@EnumSource(names = { "VERSION_9", "VERSION_9_WITH_PEPPER", "VERSION_10" })
	void movedJobsStayMovedAndCountedMovesContinue(ReleasedDump dump) throws Exception {
		upgrade(dump);
		Version9Checks version9 = new Version9Checks(this.node, this::answer);
		version9.assertJobsAreMoved();
		version9.assertCountedActionsContinue(bulkAction("kind = 'change-priority'"), bulkAction("kind = 'move'"));
	}

	@ParameterizedTest
	@EnumSource(names = { "VERSION_9", "VERSION_9_WITH_PEPPER", "VERSION_10" })
	void limitsOfSingleKeysStillHold(ReleasedDump dump) throws Exception {
		upgrade(dump);
		Version9Checks version9 = new Version9Checks(this.node, this::answer);
		version9.assertKeyLimitsAreReadable();
		version9.assertOverrideHoldsJobsUntilItEnds(this.clock);
	}

	private void upgrade(ReleasedDump dump) throws Exception {
		this.database = dump.restoreUpgraded();
		this.jdbc = new JdbcTemplate(this.database.dataSource());
		this.storedJobs = ids("select id from stored_job");
		this.liveJobs = ids("select id from stored_job where live");
		WorkhorseBuilder builder = dump.builder(this.database.dataSource())
			.pollInterval(Duration.ofMillis(50))
			.lease(Duration.ofSeconds(3))
			.workOn("default", 4)
			.workOn("paused", 1)
			.workOn("limited", 2)
			.limitPerKey("limited", 1)
			.limitRate("limited", 100, Duration.ofHours(1))
			.workOn("ordered", 2)
			.ordered("ordered");
		new StoredHandlers("today", () -> {
		}).all().forEach(builder::handler);
		Version2Handlers.addTo(builder, "today", () -> {
		});
		Version3Handlers.addTo(builder, "today");
		Version5Calls.addHandlers(builder, "today", () -> {
		});
		Version6Calls.addHandlers(builder, "today", () -> {
		});
		Version7Calls.addHandlers(builder, "today");
		Version8Calls.addHandlers(builder, this.booked);
		Version8Calls.addResolver(builder);
		Version10Calls.addHandlers(builder, "today");
		this.node = Version4Calls.addHandlers(builder, "today").build();
		this.node.prepareSchema();
		this.clock = DatabaseClock.install(this.database.dataSource());
		this.clock.freezeAt(this.jdbc.queryForObject("select max(created_at) from workhorse.job", OffsetDateTime.class)
			.toInstant());
	}

	private void assertJobsAreReadable(ReleasedDump dump) {
		OperatorJobs jobs = Internals.of(this.node).jobs();
		assertThat(this.storedJobs).allSatisfy((id) -> assertThat(jobs.timeline(id)).isNotEmpty())
			.extracting((id) -> job(id).state())
			.contains(JobState.values());
		assertThat(this.storedJobs).map(this::job)
			.filteredOn((job) -> job.state() == JobState.FAILED)
			.extracting(JobDetails::newerJob)
			.contains(answer("superseding"));
		assertThat(jobs.deadLetters(DeadLetterFilter.all(), null, 10).items())
			.filteredOn((letter) -> !letter.type().equals("booking"))
			.extracting(DeadLetter::id)
			.contains(answer("dead"))
			.isSubsetOf(answer("dead"), answer("redriven"));
		assertThat(jobs.steps(answer("sleeping"))).extracting(JobStep::name).containsExactly("first", "nap");
		assertThat(job(answer("retrying")).errors()).singleElement().asString().contains("The bank is closed");
		assertThat(jobs.statistics(Duration.ofHours(1))).isNotNull();
		assertThat(jobs.workers()).hasSize(1);
		assertThat(jobs.workerVersions()).containsExactly(
				Map.entry(jobs.workers().get(0).id(), (dump.version() >= 3) ? dump.release() : "0.3.0 or earlier"));
		assertThat(jobs.subscriptions()).hasSize((dump.version() >= 8) ? 2 : 1);
	}

	private void assertKeysAnswer(ReleasedDump dump) {
		Map<String, UUID> answers = StoredRequests.started().sendTo(this.node);
		answers.putAll(StoredRequests.accepted().sendTo(this.node));
		if (dump.version() >= 1) {
			answers.putAll(Version1Requests.accepted().sendTo(this.node));
		}
		if (dump.version() >= 2) {
			answers.putAll(Version2Requests.started().sendTo(this.node));
			answers.putAll(Version2Requests.accepted(this::answer).sendTo(this.node));
		}
		if (dump.version() >= 3) {
			answers.putAll(Version3Requests.started().sendTo(this.node));
			answers.putAll(Version3Requests.accepted().sendTo(this.node));
		}
		if (dump.version() >= 4) {
			answers.putAll(Version4Calls.started().sendTo(this.node));
			answers.putAll(Version4Calls.accepted().sendTo(this.node));
		}
		if (dump.version() >= 6) {
			answers.putAll(Version6Calls.accepted().sendTo(this.node));
		}
		if (dump.version() >= 7) {
			answers.putAll(Version7Calls.started().sendTo(this.node));
		}
		if (dump.version() >= 8) {
			answers.putAll(Version8Calls.started().sendTo(this.node));
			answers.putAll(Version8Calls.accepted().sendTo(this.node));
		}
		if (dump.compareTo(ReleasedDump.RELEASE_10) >= 0) {
			answers.putAll(Release10Calls.accepted().sendTo(this.node));
		}
		if (dump.version() >= 9) {
			answers.putAll(Version9Calls.accepted().sendTo(this.node));
		}
		if (dump.version() >= 10) {
			answers.putAll(Version10Calls.started().sendTo(this.node));
			answers.putAll(Version10Calls.accepted().sendTo(this.node));
		}
		answers.put("redrive", this.node.jobs().redrive(answer("redriven"), "again", AUDIT).jobId());
		assertThat(answers).containsOnlyKeys(this.jdbc.queryForList("select request from answer", String.class))
			// A throttled invoke answers without an id.
			.allSatisfy((request, id) -> assertThat(id).as(request)
				.isEqualTo((request.startsWith("throttle-slot")) ? null : answer(request)));
		assertThat(ids("select id from workhorse.job")).containsExactlyInAnyOrderElementsOf(this.storedJobs);
		assertThatExceptionOfType(EnqueueIdempotencyConflictException.class)
			.isThrownBy(() -> this.node.queue().enqueue("echo", "other", EnqueueOptions.idempotencyKey("ready")));
	}

	private void finishJobs() {
		assertThat(this.node.jobs().resume("paused")).isTrue();
		assertThat(this.node.jobs().redrive(answer("dead"), "today", AUDIT).created()).isTrue();
		this.node.conductor().emit("paid", Map.of("order", 7));
		this.clock.advance(Duration.ofHours(2));
		this.node.start();
		Polling.await().untilAsserted(() -> {
			// Skips the back-off of the attempts that died with the release.
			ids("""
					select job_id from workhorse.job_run
					where state = 'scheduled' and type in ('long', 'batch', 'hanging', 'overdue')""")
				.forEach((id) -> this.node.jobs().runNow(id, AUDIT));
			assertThat(ids("select id from workhorse.event where dispatched_at is null")).isEmpty();
			assertThat(this.jdbc.queryForList("select * from workhorse.job_run")).isEmpty();
		});
	}

	private void assertResults(ReleasedDump dump) {
		for (String request : List.of("long", "limited", "sleeping", "listening", "parent", "retrying")) {
			assertThat(job(answer(request)).result()).as(request).isEqualTo("\"release then today\"");
		}
		UUID cancelledParent = answer("cancelled-parent");
		assertThat(this.liveJobs).map(this::job)
			.filteredOn(
					(job) -> job.newerJob() == null && job.erasure() == null && !cancelledParent.equals(job.parentId()))
			.extracting(JobDetails::state)
			.containsOnly(JobState.SUCCEEDED);
		List<String> orders = (dump.version() >= 5) ? List.of("dispatched-event", "pending-event", "from-sql")
				: List.of("dispatched-event", "pending-event");
		assertThat(ids("select id from workhorse.job where type = 'subscriber'")).extracting((id) -> job(id).result())
			.containsExactlyInAnyOrderElementsOf(orders.stream().map("{\"order\": \"%s\"}"::formatted).toList());
		assertThat(job(answer("dead")).redrivenAs()).extracting((id) -> job(id).state())
			.containsExactly(JobState.SUCCEEDED);
		if (dump.version() >= 1) {
			Polling.await()
				.until(() -> !ids("select id from workhorse.job where occurrence ->> 'name' = 'hourly'").isEmpty());
		}
	}

	private JobDetails job(UUID id) {
		return this.node.jobs().find(id).orElseThrow();
	}

	private UUID answer(String request) {
		return this.jdbc.queryForObject("select id from answer where request = ?", UUID.class, request);
	}

	private UUID bulkAction(String condition) {
		return this.jdbc.queryForObject("select id from workhorse.bulk_action where " + condition, UUID.class);
	}

	private List<UUID> ids(String query) {
		return this.jdbc.queryForList(query, UUID.class);
	}

}
