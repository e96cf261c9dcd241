package dev.workhorse.growth;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.internal.worker.dispatch.QueueDispatcher;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.TestSize;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

@Tag(Kind.COST)
class ClaimGrowthIntegrationTests extends AbstractGrowthTests {

	@Test
	void idlePollDoesNotReadAllJobsOfOtherTypes() {
		assertFlat("blocks for a poll among unhandled jobs", TestSize.of(4_000, 50_000), (size) -> {
			seedUnhandledJobs(size);
			long blocks = blocks(() -> assertThat(pollFindsJob()).isFalse());
			this.node.queue().enqueue("work", "");
			assertThat(pollFindsJob()).isTrue();
			return blocks;
		});
	}

	@Test
	void pollsFindAJobThatAppearsWithAnOldDueTimeUntilItIsClaimed() {
		seedUnhandledJobs(5_000);
		sql("update workhorse.job_run set type = 'work' where job_id = md5('1500')::uuid");
		List<Boolean> found = new ArrayList<>();
		for (int poll = 0; poll < 4; poll++) {
			found.add(pollFindsJob());
		}
		assertThat(found).endsWith(true, true);
	}

	@Test
	void freeKeyDoesNotWaitForKeysWhoseRateIsUsedUp() {
		assertFlat("statements for a free key among used-up keys", TestSize.of(300, 500), (size) -> {
			seedUsedUpKeys(size);
			this.node.queue().enqueue("work", "", EnqueueOptions.defaults().concurrencyKey("new"));
			return claimUntilStarted(1);
		});
	}

	@Test
	void keyStartsWhenItsRateAllowsWithoutAVisitToAllOthers() {
		assertFlat("statements for an expired start among used-up keys", TestSize.of(300, 500), (size) -> {
			seedUsedUpKeys(size);
			sql("""
					update workhorse.start_log
					set at = now() - interval '2 hours', keep_until = now()
					where concurrency_key = (select max(concurrency_key) from workhorse.start_log)""");
			return claimUntilStarted(1);
		});
	}

	@Test
	void keysThatBecomeFreeUnnoticedStillStart() {
		seedUsedUpKeys(300);
		sql("delete from workhorse.start_log where concurrency_key = 'key-7'");
		claimUntilStarted(1);
		sql("delete from workhorse.start_log where concurrency_key like 'key-1__'");
		claimUntilStarted(101);
	}

	private void seedUnhandledJobs(int count) {
		start((payload, job) -> null, (builder) -> builder.limitTotal("default", 10));
		sql("""
				insert into workhorse.job_run (job_id, queue, type, state, priority, run_at)
				select md5(n::text)::uuid, 'default', 'other', 'ready', 5, now() - interval '1 day' + n * interval '1 ms'
				from generate_series(1, ?) as n""",
				count);
		poll();
	}

	private boolean pollFindsJob() {
		return this.loops.queue("default").isToldOfAJobBy(this::poll);
	}

	private void seedUsedUpKeys(int count) {
		start((payload, job) -> null, (builder) -> builder.limitRatePerKey("default", 1, Duration.ofHours(1)));
		seedJobs("work", count);
		sql("update workhorse.job set concurrency_key = 'key-' || payload::text");
		sql("""
				insert into workhorse.job_run (job_id, queue, type, state, priority, run_at, concurrency_key)
				select id, queue, type, 'ready', 5, created_at, concurrency_key from workhorse.job""");
		sql("""
				insert into workhorse.start_log (queue, concurrency_key, at, earlier, starts, keep_until)
				select queue, concurrency_key, now(), 0, 1, now() + interval '1 hour' from workhorse.job""");
		poll();
		Polling.await("an idle dispatcher").until(() -> dispatcher().runOnce().toMillis() > 100);
	}

	private long claimUntilStarted(int jobs) {
		this.counter.reset();
		Polling.await(jobs + " started jobs").until(() -> {
			dispatcher().runOnce();
			return count("job") - count("job_run where state = 'ready'") == jobs;
		});
		return this.counter.sql().stream().filter((sql) -> sql.contains("state = 'ready'")).count();
	}

	private QueueDispatcher dispatcher() {
		return this.loops.parts().dispatchers().get("default");
	}

}
