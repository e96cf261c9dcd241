package dev.workhorse.internal.operations.bulk;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.workhorse.CoreDatabase;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.handler.PermanentFailureException;
import dev.workhorse.internal.operations.AbstractStoreTests;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.BulkProgress;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.JobState;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * An action that cannot be undone takes the text of its search exactly, and says what it
 * has left out.
 */
class LookalikesIntegrationTests extends AbstractStoreTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(START);

	private static final JobSearch ORDER = JobSearch.all().matching("D-77").inPayloads();

	private static final Audit ADA = new Audit("ada", "test");

	LookalikesIntegrationTests() {
		super(database);
		handle("ship", (payload, job) -> {
			throw new PermanentFailureException("No address for " + payload + ".");
		});
	}

	static Stream<BulkAction> actionsOnLiveJobs() {
		return Stream.of(BulkAction.cancel(), BulkAction.purge(), BulkAction.runNow());
	}

	static Stream<BulkAction> actionsOnDeadLetters() {
		return Stream.of(BulkAction.retry(), BulkAction.redrive(), BulkAction.dismiss());
	}

	static Stream<BulkAction> reversibleActions() {
		return Stream.of(BulkAction.moveTo("other"), BulkAction.changePriorityTo(9),
				BulkAction.rescheduleTo(START.plus(DAY)));
	}

	@ParameterizedTest
	@MethodSource("actionsOnLiveJobs")
	void similarTagsKeysAndValuesAreLeftOut(BulkAction action) {
		List<UUID> exact = List.of(enqueue("work", LATER.tags("D-77")), enqueue("work", LATER.concurrencyKey("d-77")),
				invoke("work", InvokeOptions.dedupeKey("D-77").delay(HOUR)), withValue("Ship (D-77)."));
		List<UUID> similar = List.of(enqueue("work", LATER.tags("D-77-2")),
				enqueue("work", LATER.concurrencyKey("D-77/1")), withValue("D-77.1"), withValue("old:D-77"));
		withValue("D-770");
		BulkProgress count = this.jobs.prepareBulk(action, ORDER);
		assertThat(List.of(count.total(), count.lookalikes(), count.ineligible())).containsExactly(4L, 4L, 0L);
		assertThat(count.lookalikeJobs().items()).containsExactlyInAnyOrderElementsOf(similar);
		this.jobs.completeBulk(count.id(), ADA);
		assertThat(similar).map(this::state).containsOnly(JobState.SCHEDULED);
		assertThat(exact)
			.noneMatch((id) -> this.jobs.find(id).filter((job) -> job.state() == JobState.SCHEDULED).isPresent());
	}

	@ParameterizedTest
	@MethodSource("actionsOnDeadLetters")
	void deadLettersWithASimilarValueOrErrorAreLeftOut(BulkAction action) {
		failed("D-77");
		UUID similar = failed("D-77-2");
		for (JobSearch search : List.of(ORDER, JobSearch.all().matchingError("D-77"))) {
			BulkProgress count = this.jobs.prepareBulk(action, search);
			assertThat(count.total()).isEqualTo(1);
			assertThat(count.lookalikeJobs().items()).containsExactly(similar);
		}
	}

	@ParameterizedTest
	@MethodSource("reversibleActions")
	void reversibleActionTakesAllListedJobs(BulkAction action) {
		withValue("D-77");
		withValue("D-77-2");
		BulkProgress count = this.jobs.prepareBulk(action, ORDER);
		assertThat(List.of(count.total(), count.lookalikes())).containsExactly(2L, 0L);
	}

	@Test
	void childFollowsTheMatchOfItsParent() {
		handle("order", (payload, job) -> {
			startChild(job, "nap");
			return job.awaitSignal("paid", "paid", String.class, DAY);
		});
		UUID exact = run("order", NOW.tags("D-77"));
		UUID similar = run("order", NOW.tags("D-77-2"));
		BulkProgress count = this.jobs.prepareBulk(BulkAction.cancel(), ORDER);
		assertThat(count.total()).isEqualTo(2);
		assertThat(count.lookalikeJobs().items()).containsExactlyInAnyOrder(similar, child(similar));
		this.jobs.completeBulk(count.id(), ADA);
		assertThat(List.of(exact, child(exact))).map(this::state).containsOnly(JobState.CANCELLED);
		assertThat(List.of(similar, child(similar))).map(this::state).doesNotContain(JobState.CANCELLED);
	}

	@Test
	void jobThatTheActionWouldNotChangeIsNoLookalike() {
		UUID finished = failed("D-77-2");
		assertThat(this.jobs.prepareBulk(BulkAction.cancel(), ORDER.among(List.of(finished))).lookalikes()).isZero();
	}

	@Test
	void countInStepsListsTheNewestHundred() {
		List<UUID> similar = IntStream.range(0, 101).mapToObj((part) -> withValue("D-77-" + part)).sorted().toList();
		BulkProgress count = SteppedCount.begin(this.node, BulkAction.cancel(), ORDER).finish();
		assertThat(List.of(count.total(), count.lookalikes())).containsExactly(0L, 101L);
		assertThat(count.lookalikeJobs().items()).containsExactlyInAnyOrderElementsOf(similar.subList(1, 101));
		assertThat(count.lookalikeJobs().capped()).isTrue();
		assertThat(database.count("bulk_action_job")).isZero();
	}

	@Test
	void exactCountIsMarkedSoThatTheLastReleaseContinuesIt() {
		withValue("D-77");
		SteppedCount count = SteppedCount.begin(this.node, BulkAction.cancel(), ORDER);
		assertThat(criteriaOf(count)).contains("\"stage\": \"exact-order\"");
		count.finish();
		assertThat(criteriaOf(count)).isNull();
	}

	@Test
	void exactCountNeedsNoMark() {
		withValue("D-77-2");
		SteppedCount count = SteppedCount.begin(this.node, BulkAction.cancel(), ORDER);
		database.jdbc()
			.update("update workhorse.bulk_action set criteria = jsonb_set(criteria, '{counting,stage}', '\"order\"')");
		assertThat(count.finish().lookalikes()).isOne();
	}

	private String criteriaOf(SteppedCount count) {
		return database.jdbc()
			.queryForObject("select criteria from workhorse.bulk_action where id = ?", String.class, count.id());
	}

	private UUID withValue(String order) {
		return this.node.queue().enqueue("work", Map.of("order", order), LATER);
	}

	private UUID failed(String order) {
		UUID job = this.node.queue().enqueue("ship", order, NOW);
		runOnly(job);
		return job;
	}

}
