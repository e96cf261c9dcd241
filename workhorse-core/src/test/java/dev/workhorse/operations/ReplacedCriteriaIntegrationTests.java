package dev.workhorse.operations;

import java.time.Instant;
import java.util.List;
import java.util.UUID;

import dev.workhorse.CoreDatabase;
import dev.workhorse.internal.operations.AbstractStoreTests;
import dev.workhorse.internal.worker.Logs;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Actions by a filter in which a second call has replaced a criterion.
 */
class ReplacedCriteriaIntegrationTests extends AbstractStoreTests {

	private static final String WARNING = "WARN The filter of an action on many jobs was given more than one ";

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(START);

	@AutoClose
	private final Logs logs = new Logs();

	ReplacedCriteriaIntegrationTests() {
		super(database);
	}

	@Test
	void cancelByTwoTagsTakesTheSecondAndWarnsWithoutNamingThem() {
		UUID ofOtherCustomer = enqueue("work", NOW.tags("customer:8", "campaign:s"));
		JobFilter filter = JobFilter.all().tagged("customer:7").tagged("campaign:s").ofType("work");
		this.jobs.completeBulk(this.jobs.prepareBulk(BulkAction.cancel(), JobSearch.of(filter).waitingToRun()).id(),
				ADA);
		assertThat(state(ofOtherCustomer)).isEqualTo(JobState.CANCELLED);
		assertThat(this.logs.containing(WARNING + "tag")).singleElement()
			.asString()
			.doesNotContain("customer", "campaign");
	}

	@Test
	void readAndEqualFilterAndRepeatedValueDoNotWarn() {
		JobFilter original = JobFilter.all().tagged("a");
		JobFilter replaced = original.tagged("b");
		JobFilter equal = JobFilter.all().tagged("b");
		for (JobFilter filter : List.of(original, equal, equal.tagged("b"))) {
			this.jobs.prepareBulk(BulkAction.cancel(), JobSearch.of(filter));
		}
		this.jobs.search(JobSearch.of(replaced), null, 10);
		assertThat(replaced).isEqualTo(equal);
		assertThat(this.logs.containing(WARNING)).isEmpty();
	}

	@Test
	void eachCriterionOfASearchWarns() {
		UUID one = enqueue("work", NOW);
		UUID two = enqueue("work", NOW);
		Instant later = START.plus(HOUR);
		JobFilter filter = JobFilter.all();
		JobSearch all = JobSearch.all();
		List<JobSearch> searches = List.of(JobSearch.of(filter.inQueue("a").inQueue("b")),
				JobSearch.of(filter.ofType("a").ofType("b")),
				JobSearch.of(filter.in(JobState.READY).in(JobState.WAITING)),
				JobSearch.of(filter.acceptedBetween(START, later).acceptedBetween(START, START.plus(DAY))),
				all.activeFrom(START).activeFrom(later), all.activeUntil(START).activeUntil(later),
				all.withError("a").withError("b"), all.childrenOf(one).childrenOf(two),
				all.membersOf(one).membersOf(two), all.inWorkflowOf(one).inWorkflowOf(two),
				all.occurrencesOf("a").occurrencesOf("b"), all.onNode("a").onNode("b"),
				all.among(List.of(one)).among(List.of(two)), all.matching("a").matching("b"));
		searches.forEach((search) -> this.jobs.prepareBulk(BulkAction.cancel(), search));
		assertThat(this.logs.containing(WARNING)).hasSameSizeAs(searches).doesNotHaveDuplicates();
	}

	@Test
	void erasureAndEachActionOnDeadLettersWarn() {
		this.jobs.erase(JobSearch.all().matching("ada").matching("lovelace"), ADA);
		this.jobs.retryAll(ALL.ofType("a").ofType("b"), "retry", ADA, false);
		this.jobs.redriveAll(ALL.inQueue("a").inQueue("b"), "redrive", ADA, true);
		this.jobs.dismissAll(ALL.withError("a").withError("b"), ADA, false);
		this.jobs.prepareRecovery(BulkAction.retry(),
				ALL.failedBetween(START, START.plus(HOUR)).failedBetween(START, START.plus(DAY)));
		assertThat(this.logs.containing(WARNING)).hasSize(5).doesNotHaveDuplicates();
	}

}
