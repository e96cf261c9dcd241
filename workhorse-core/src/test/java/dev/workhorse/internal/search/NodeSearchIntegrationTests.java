package dev.workhorse.internal.search;

import java.time.Duration;
import java.util.List;
import java.util.UUID;

import dev.workhorse.CoreDatabase;
import dev.workhorse.InvalidRequestException;
import dev.workhorse.internal.api.SearchCriteria;
import dev.workhorse.internal.operations.AbstractStoreTests;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.JobFilter;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.SearchHit;
import dev.workhorse.runtime.Loops;
import dev.workhorse.runtime.Workhorse;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Finds the jobs of the nodes "worker" and "other", and acts on them.
 */
class NodeSearchIntegrationTests extends AbstractStoreTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(START);

	private static final JobSearch HERE = JobSearch.all().onNode("worker");

	private static final JobSearch THERE = JobSearch.all().onNode("other");

	private final Workhorse other = database.builder()
		.manual()
		.name("other")
		.maxAttempts(1)
		.handlers(() -> this.handlers)
		.build();

	NodeSearchIntegrationTests() {
		super(database);
	}

	@AfterEach
	void stopTheOtherNode() {
		this.other.stop(Duration.ZERO);
	}

	@Test
	void findsJobsThatRunOrLastFailedOnTheNode() {
		UUID letter = run("call", NOW);
		UUID retrying = run("call", TWICE);
		UUID letterOfOther = runOnOther(enqueue("call", NOW));
		UUID running = claimOnOther(enqueue("work", NOW));
		enqueue("work", LATER);
		assertThat(ids(HERE)).containsExactly(retrying, letter);
		assertThat(ids(HERE.oldestFirst())).containsExactly(letter, retrying);
		assertThat(ids(THERE)).containsExactly(running, letterOfOther);
		assertThat(ids(JobSearch.of(JobFilter.all().in(JobState.RUNNING)).onNode("other"))).containsExactly(running);
		assertThat(ids(HERE.among(List.of(letter, letterOfOther, running)))).containsExactly(letter);
		assertThat(ids(JobSearch.all().onNode("unknown"))).isEmpty();
		assertThat(this.jobs.catalog().count(SearchCriteria.of(THERE)).all().jobs()).isEqualTo(2);
	}

	@Test
	void jobLeavesItsNodeWhenItFailsRunsOrSucceedsOnAnother() {
		UUID failed = run("call", TWICE);
		UUID succeeded = run("call", TWICE);
		UUID running = run("call", TWICE);
		assertThat(ids(HERE)).hasSize(3);
		database.clock().advance(HOUR);
		Loops.of(this.node).poll();
		runOnOther(failed);
		this.down = false;
		runOnOther(succeeded);
		claimOnOther(running);
		assertThat(ids(HERE)).isEmpty();
		assertThat(ids(THERE)).containsExactly(running, failed);
	}

	@Test
	void jobStaysWithTheNodeThatLostItsLastAttempt() {
		UUID job = run("call", TWICE);
		database.clock().advance(HOUR);
		Loops.of(this.node).poll();
		claimOnOther(job);
		// A manual node recovers only the leases of nodes that have no row.
		UUID otherId = database.jdbc().queryForObject("delete from workhorse.worker returning id", UUID.class);
		database.clock().advance(HOUR);
		Loops.of(this.node).poll();
		addNode("other", "work", "id = '" + otherId + "'");
		assertThat(state(job)).isEqualTo(JobState.READY);
		assertThat(ids(THERE)).containsExactly(job);
		runDue();
		assertThat(state(job)).isEqualTo(JobState.FAILED);
		assertThat(ids(THERE)).containsExactly(job);
		database.jdbc().update("delete from workhorse.worker");
		assertThat(ids(THERE)).isEmpty();
		assertThat(ids(HERE)).isEmpty();
	}

	@Test
	void actionsReachOnlyTheJobsOfTheNode() {
		UUID letter = run("call", NOW);
		UUID retrying = run("call", TWICE);
		UUID letterOfOther = runOnOther(enqueue("call", NOW));
		UUID retryingOfOther = runOnOther(enqueue("call", TWICE));
		UUID unstarted = enqueue("call", LATER);
		for (BulkAction action : List.of(BulkAction.cancel(), BulkAction.retry())) {
			assertThat(this.jobs.completeBulk(this.jobs.prepareBulk(action, HERE).id(), ADA).applied()).isOne();
		}
		assertThat(List.of(letter, retrying, letterOfOther, retryingOfOther, unstarted)).map(this::state)
			.containsExactly(JobState.READY, JobState.CANCELLED, JobState.FAILED, JobState.SCHEDULED,
					JobState.SCHEDULED);
		this.jobs.erase(THERE, ADA);
		assertThat(this.jobs.search(JobSearch.all(), null, 10).hits())
			.filteredOn((hit) -> "erased".equals(hit.errorType()))
			.extracting(SearchHit::id)
			.containsExactly(retryingOfOther, letterOfOther);
	}

	@Test
	void erasureByNodeSparesTheHeirsOfARemovedJob() {
		UUID parent = runParent("starter", "unhandled");
		cleanUpAfter(DAY.multipliedBy(100));
		assertThat(this.jobs.find(parent)).isEmpty();
		assertThat(database.count("job_origin")).isPositive();
		assertThat(this.jobs.prepareBulk(BulkAction.erase(), THERE).total()).isZero();
	}

	@Test
	void refusesABlankName() {
		assertThatExceptionOfType(InvalidRequestException.class).isThrownBy(() -> JobSearch.all().onNode(" "))
			.withMessageContaining("node");
	}

	private UUID runOnOther(UUID job) {
		this.other.start();
		assertThat(this.other.run(job)).isPresent();
		return job;
	}

	// A manual node sends no heartbeat, so its row is added here.
	private UUID claimOnOther(UUID job) {
		this.other.start();
		assertThat(Loops.of(this.other).claim("default")).containsExactly(job);
		addNode("other", "work", "id = (select worker from workhorse.job_run where job_id = '" + job + "')");
		return job;
	}

	private List<UUID> ids(JobSearch search) {
		return this.jobs.search(search, null, 10).hits().stream().map(SearchHit::id).toList();
	}

}
