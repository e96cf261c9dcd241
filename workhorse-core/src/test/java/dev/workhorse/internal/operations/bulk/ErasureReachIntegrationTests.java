package dev.workhorse.internal.operations.bulk;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.InvalidRequestException;
import dev.workhorse.handler.LeaseLostException;
import dev.workhorse.handler.RetryLaterException;
import dev.workhorse.internal.api.SearchCriteria;
import dev.workhorse.internal.operations.AbstractRecoveryTests;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.BulkProgress;
import dev.workhorse.operations.Consequence;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.Jobs;
import dev.workhorse.operations.SearchHit;
import dev.workhorse.recurring.Recurrence;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.tuple;

/**
 * Which jobs an erasure reaches, and what their handlers can still do.
 */
@Tag(Kind.EXHAUSTIVE)
class ErasureReachIntegrationTests extends AbstractRecoveryTests {

	private static final String ANNA = "anna@example.org";

	private static final Audit GRACE = new Audit("grace", "request 17");

	private static final Duration HOUR = Duration.ofHours(1);

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(START);

	ErasureReachIntegrationTests() {
		super(database);
	}

	@Test
	void matchesOnlyWholeValuesAndWords() {
		List<String> hers = List.of(ANNA, "Anna@Example.org", "Write to anna@example.org.", "Anna <anna@example.org>",
				"bob@example.org,anna@example.org", "to 'anna@example.org'?", "“anna@example.org”",
				"anna@example.org: mailbox full", "jo.anna@example.org (anna@example.org)");
		List<String> others = List.of("jo.anna@example.org", "anna@example.org.uk", "mary-anna@example.org",
				"x+anna@example.org", "x_anna@example.org", "d'anna@example.org", "anna@example.org-mail.com");
		List<UUID> selected = hers.stream().map((text) -> this.node.queue().enqueue("work", text)).toList();
		others.forEach((text) -> this.node.queue().enqueue("work", text));

		BulkProgress erased = this.jobs.erase(JobSearch.all().matching(ANNA).inPayloads(), GRACE);

		assertThat(keptPayloads()).containsExactlyInAnyOrderElementsOf(others);
		assertThat(erased.lookalikes()).isEqualTo(others.size());
		assertThat(erased.examples()).hasSize(3).isSubsetOf(selected);
		assertThat(database.count("bulk_action_job")).isZero();
	}

	@Test
	void matchesTagsConcurrencyKeysAndRecurringJobsAlike() {
		for (String name : List.of("customer:77", "customer:77-2", "customer:77.1", "old-customer:77",
				"customer:77:1")) {
			this.node.queue().enqueue("work", name, EnqueueOptions.defaults().tags(name));
			this.node.queue().enqueue("work", name, EnqueueOptions.defaults().concurrencyKey(name));
			this.node.recurringJobs().put("of " + name, "work", "", Recurrence.every(HOUR).tags(name));
		}

		assertThat(this.jobs.erase(JobSearch.all().matching("customer"), GRACE).total()).isZero();
		BulkProgress erased = this.jobs.erase(JobSearch.all().matching("customer:77"), GRACE);

		assertThat(keptPayloads()).hasSize(8).doesNotContain("customer:77");
		assertThat(erased.recurringJobs().items()).containsExactly("of customer:77");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			anna@example.org | anna@example.org        | true  | true
			anna@example.org | jo.anna@example.org     | true  | false
			Max Muster       | Max Muster              | true  | true
			Max              | max                     | true  | false
			anna@example.org | 请发到anna@example.org谢谢 | false | true
			张伟             | 姓名：张伟。             | false | true
			张伟             | 请联系张伟先生           | false | false
			张伟             | 张伟明                  | false | false
			田中             | 田中さんへ               | false | false
			""")
	void erasesOrCountsAMapKeyAndATextWithoutSpaces(String text, String stored, boolean asKey, boolean erased) {
		UUID job = this.node.queue().enqueue("work", (asKey) ? Map.of(stored, 1) : Map.of("note", stored));
		this.node.queue().enqueue("work", Map.of("maximum", "李娜"));
		JobSearch search = JobSearch.all().matching(text);
		assertThat(
				this.jobs.prepareBulk(BulkAction.erase(), SearchCriteria.of(search).inPayloads((path, value) -> false)))
			.extracting(BulkProgress::total, BulkProgress::lookalikes)
			.containsOnly(0L);
		if (asKey) {
			assertThat(this.jobs.search(search.inPayloads(), null, 10).hits()).as("listed").isEmpty();
		}

		BulkProgress count = this.jobs.erase(search.inPayloads(), GRACE);

		assertThat(job(job).erasure() != null).isEqualTo(erased);
		assertThat(count.total() + count.lookalikes()).isOne();
		assertThat(count.lookalikeJobs().items()).isEqualTo((erased) ? List.of() : List.of(job));
	}

	@Test
	void needsAWholeId() {
		String id = this.node.queue().enqueue("work", ANNA).toString();

		assertThat(this.jobs.erase(JobSearch.all().matching(id.substring(24)), GRACE))
			.extracting(BulkProgress::total, BulkProgress::lookalikes)
			.containsExactly(0L, 1L);
		assertThat(this.jobs.erase(JobSearch.all().matching(id), GRACE).total()).isOne();
	}

	@Test
	void refusesASearchWithoutACriterion() {
		this.node.queue().enqueue("work", ANNA);

		assertThatExceptionOfType(InvalidRequestException.class)
			.isThrownBy(() -> this.jobs.erase(JobSearch.all().inPayloads(), GRACE))
			.withMessageContaining("at least one criterion");
		assertThat(keptPayloads()).containsExactly(ANNA);
	}

	@Test
	void countsAJobThatIsFoundThroughItsParentAsARelative() {
		handle("digest", (text, job) -> {
			job.invokeChild("hers", "work", ANNA);
			job.invokeChild("similar", "work", "jo." + ANNA);
			return job.invokeChild("his", "call", "otto@example.org");
		});
		this.node.queue().enqueue("digest", ANNA + ", otto@example.org");
		runDue();

		BulkProgress count = this.jobs.prepareBulk(BulkAction.erase(), JobSearch.all().matching(ANNA).inPayloads());
		this.jobs.discardBulk(count.id());

		assertThat(List.of(count.total(), count.relatives(), count.lookalikes())).containsExactly(2L, 2L, 0L);
		assertThat(count.consequences()).extracting(Consequence::kind, Consequence::jobs, Consequence::types)
			.containsExactly(tuple("erased", 2L, List.of("call", "work")));
		assertThat(count.consequences().get(0)).hasToString("2 erased [call, work]");
	}

	@Test
	void takesTheMembersThatAGroupCreatedAlong() {
		EnqueueOptions keyed = EnqueueOptions.idempotencyKey("shared");
		UUID shared = this.node.queue().enqueue("work", "shared", keyed);
		UUID group = this.node.workflows()
			.enqueueGroup(new EnqueueRequest("work", "callback"),
					List.of(new EnqueueRequest("work", ANNA), new EnqueueRequest("work", "shared", keyed)))
			.jobId();
		UUID dependent = this.node.queue().enqueue("work", "dependent", EnqueueOptions.defaults().after(shared));
		UUID otherGroup = this.node.workflows()
			.enqueueGroup(new EnqueueRequest("work", "other callback"), List.of(new EnqueueRequest("work", ANNA)))
			.jobId();

		assertThat(erase(this.jobs, group).relatives()).isOne();
		erase(this.jobs, dependent);
		this.jobs.erase(JobSearch.all().membersOf(otherGroup), GRACE);

		assertThat(keptPayloads()).containsExactlyInAnyOrder("shared", "other callback");
	}

	@Test
	void removesTheMessageOfAChildFromTheErrorsOfItsAncestors() {
		handle("bounce", (text, job) -> {
			throw new IllegalStateException("No mailbox " + text);
		});
		handle("parent", (text, job) -> {
			job.invokeChild("mail", "bounce", ANNA);
			return job.awaitChild("mail", String.class);
		});
		handle("root", (text, job) -> {
			job.invokeChild("send", "parent", "");
			return job.awaitChild("send", String.class);
		});
		handle("forgiving", (text, job) -> {
			job.invokeChild("mail", "bounce", ANNA);
			job.sleep("pause", HOUR);
			return call("");
		});
		UUID root = enqueueAndRun("root");
		UUID forgiving = enqueueAndRun("forgiving");
		advanceAndRun(HOUR);
		assertThat(job(root).errors().get(0).message()).contains(ANNA);

		this.jobs.erase(JobSearch.all().matching(ANNA).inPayloads(), GRACE);

		assertThat(database.jdbc().queryForList("""
				select cast(error as text) from workhorse.job_outcome
				union all
				select cast(details as text) from workhorse.job_event
				""", String.class)).noneMatch((text) -> text != null && text.contains(ANNA));
		assertThat(job(root).errors().get(0).message()).contains("erased");
		assertThat(job(root).payload()).contains("root");
		assertThat(job(forgiving).errors().get(0).message()).isEqualTo("The provider is down");
	}

	@Test
	void selectsTheOccurrencesOfARemovedRecurringJob() {
		for (String name : List.of("hers", "shared")) {
			this.node.recurringJobs().put(name, "work", name + " " + ANNA, Recurrence.every(HOUR));
			this.node.recurringJobs().runNow(name, GRACE);
		}
		runDue();
		this.node.recurringJobs().remove("hers");
		assertThat(keptPayloads()).hasSize(2);

		this.jobs.erase(JobSearch.all().matching(ANNA).inPayloads().occurrencesOf("hers"), GRACE);

		assertThat(keptPayloads()).singleElement().asString().contains("shared");
	}

	@Test
	void listsAnErasedJobAsErased() {
		UUID job = enqueueAndRun("work");
		erase(this.jobs, job);

		assertThat(this.jobs.search(JobSearch.all(), null, 10).hits())
			.extracting(SearchHit::state, SearchHit::errorType)
			.containsExactly(tuple(JobState.SUCCEEDED, "erased"));
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void checkpointBeginsNoWorkOnceTheNodeKnows(boolean erasedByThisNode) {
		Jobs eraser = (erasedByThisNode) ? this.jobs : database.builder().manual().build().jobs();
		handle("mail", (text, job) -> {
			erase(eraser, job.jobId());
			if (!erasedByThisNode) {
				assertThatExceptionOfType(LeaseLostException.class).isThrownBy(() -> job.emit("moved", text));
			}
			Throwable refusal = catchThrowable(() -> job.checkpoint("send", String.class, () -> effect("sent")));
			return effect(refusal.getClass().getSimpleName());
		});

		enqueueAndRun("mail");

		assertThat(this.effects).containsExactly("LeaseLostException");
	}

	@Test
	void attemptThatIsErasedBeforeItReadsItsStepsRepeatsNone() {
		Jobs otherNode = database.builder().manual().build().jobs();
		handle("charge", (text, job) -> {
			if (this.effects.contains("charged")) {
				erase(otherNode, job.jobId());
			}
			job.checkpoint("charge", String.class, () -> effect("charged"));
			throw RetryLaterException.withoutAttempt("Try again", Duration.ZERO);
		});

		UUID job = enqueueAndRun("charge");
		this.node.run(job);

		assertThat(this.jobs.find(job).orElseThrow().erasure()).isNotNull();
		assertThat(this.effects).containsExactly("charged");
	}

	@Test
	void erasedAttemptPausesNoQueue() {
		Jobs otherNode = database.builder().manual().build().jobs();
		handle("mail", (text, job) -> {
			erase(otherNode, job.jobId());
			effect("erased");
			throw RetryLaterException.pausingQueue("Too many requests", HOUR);
		});

		enqueueAndRun("mail");

		assertThat(this.effects).containsExactly("erased");
		assertThat(database.jdbc().update("delete from workhorse.queue_control")).as("pauses").isZero();
	}

	private static BulkProgress erase(Jobs jobs, UUID jobId) {
		return jobs.erase(JobSearch.all().among(List.of(jobId)), GRACE);
	}

	private static List<String> keptPayloads() {
		return database.jdbc()
			.queryForList("select payload #>> '{}' from workhorse.job where payload <> 'null'", String.class);
	}

}
