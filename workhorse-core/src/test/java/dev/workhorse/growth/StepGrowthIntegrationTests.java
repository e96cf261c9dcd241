package dev.workhorse.growth;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

import dev.workhorse.InvalidRequestException;
import dev.workhorse.handler.ChildFailedException;
import dev.workhorse.handler.EventMatch;
import dev.workhorse.handler.PermanentFailureException;
import dev.workhorse.internal.durable.CountedSteps;
import dev.workhorse.internal.json.HeapShare;
import dev.workhorse.internal.worker.Nodes;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.TestSize;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

@Tag(Kind.COST)
class StepGrowthIntegrationTests extends AbstractGrowthTests {

	@Test
	void loopOverChildrenTakesTheSameStatementsForEach() {
		assertFlat("statements for each child of a loop", TestSize.of(6, 20), (size) -> {
			start((payload, job) -> {
				for (int i = 0; payload.equals("parent") && i < size; i++) {
					job.invokeChild("child-" + i, "work", "result-" + i);
					assertThat(job.awaitChild("child-" + i, String.class)).isEqualTo("result-" + i);
				}
				return payload;
			});
			this.node.queue().enqueue("work", "parent");
			this.counter.reset();
			for (int run = 0; run <= 2 * size; run++) {
				assertThat(this.node.runNext().orElseThrow().error()).isNull();
			}
			assertThat(count("job_outcome where state = 'succeeded'")).isEqualTo(size + 1);
			return this.counter.statements() / size;
		});
	}

	@Test
	void loopThatCatchesFailedChildrenNeedsFewStatementsForEachWakeUp() {
		assertFlat("statements for each failed child", 5, (size) -> {
			start((payload, job) -> {
				if (payload.equals("child")) {
					throw new PermanentFailureException("refused");
				}
				for (int i = 0; i < size; i++) {
					job.invokeChild("child-" + i, "work", "child");
					try {
						job.awaitChild("child-" + i, String.class);
					}
					catch (ChildFailedException ex) {
						job.log(ex.getMessage());
					}
				}
				return null;
			});
			this.node.queue().enqueue("work", "parent");
			this.counter.reset();
			assertThat(Nodes.runDue(this.node)).isEqualTo(2L * size + 1);
			assertThat(count("job_outcome where state = 'succeeded'")).isOne();
			return this.counter.statements() / size;
		});
	}

	@Test
	void largeValuesAreReadAhead() {
		int steps = 4 * HeapShare.MAX_STEP_VALUE_BYTES / 50_000;
		List<Integer> statements = new ArrayList<>();
		start((payload, job) -> {
			this.counter.reset();
			for (int i = 0; i < steps; i++) {
				String value = i + "x".repeat(50_000);
				assertThat(job.checkpoint("step-" + i, String.class, () -> value)).isEqualTo(value);
			}
			statements.add(this.counter.statements());
			job.sleep("pause", Duration.ZERO);
			return null;
		});
		this.node.queue().enqueue("work", "");
		assertThat(Nodes.runDue(this.node)).isEqualTo(2);
		assertThat(count("job_outcome where state = 'succeeded'")).isOne();
		assertThat(statements.get(1)).isBetween(4, 6);
	}

	@Test
	void filterOfAWaitHasABound() {
		start((payload, job) -> job.awaitEvent("paid", EventMatch.of("paid").where("/id", "é".repeat(600_000)),
				String.class));
		assertThat(this.node.run(this.node.queue().enqueue("work", "")).orElseThrow().error())
			.isInstanceOf(InvalidRequestException.class)
			.hasMessageContaining("filter");
	}

	@Test
	void wakeUpSkipsTheChildrenThatItHasSeenFinished() {
		assertFlat("blocks for a wake-up of a parent", TestSize.of(500, 10_000), (size) -> {
			seedParent(size);
			setLiveChildren(size - 1, size);
			poll();
			setLiveChildren(size);
			long blocks = blocks(this::poll);
			assertThat(count("job_run where state = 'waiting'")).isOne();
			return blocks;
		});
	}

	@Test
	void parentStillWaitsForAnEarlierChildThatWasRetried() {
		seedParent(3);
		setLiveChildren(3);
		poll();
		setLiveChildren(2);
		poll();
		assertThat(count("job_run where state = 'waiting'")).isOne();
		setLiveChildren();
		poll();
		assertThat(count("job_run where type = 'work' and state = 'ready'")).isOne();
	}

	@Test
	void checkpointDoesNotVisitEarlierSteps() {
		assertFlat("steps visited for each checkpoint", TestSize.of(20, 1_000), (size) -> {
			CountedSteps steps = new CountedSteps(0);
			assertThat(runCheckpoints(size, steps)).isNull();
			assertThat(count("checkpoint where name = 'step-' || seq")).isEqualTo(size);
			return steps.visited() / size;
		});
	}

	@Test
	void stepBeyondTheBoundIsRefused() {
		assertThat(runCheckpoints(3, new CountedSteps(999_998))).isInstanceOf(InvalidRequestException.class)
			.hasMessageContainingAll("1,000,000 steps", "'step-3'", "new job");
		assertThat(count("checkpoint")).isEqualTo(2);
	}

	private Throwable runCheckpoints(int count, CountedSteps steps) {
		start((payload, job) -> {
			steps.install(job);
			for (int i = 1; i <= count; i++) {
				job.checkpoint("step-" + i, String.class, () -> "done");
			}
			return null;
		});
		return this.node.run(this.node.queue().enqueue("work", "")).orElseThrow().error();
	}

	private void seedParent(int children) {
		start((payload, job) -> null);
		UUID parent = this.node.queue().enqueue("work", "");
		sql("update workhorse.job_run set state = 'waiting', fence = 1, run_at = now() + interval '1 day'");
		sql("""
				insert into workhorse.job_wait (job_id, name, kind, seq, fence, since, child_id)
				select ?, lpad(n::text, 8, '0'), 'child', 0, 1, now(), md5(n::text)::uuid
				from generate_series(1, ?) as n""", parent, children);
	}

	private void setLiveChildren(int... numbers) {
		sql("delete from workhorse.job_run where type = 'child'");
		sql("insert into workhorse.follow_up (job_id, kind) select job_id, 'wake' from workhorse.job_run");
		sql("""
				insert into workhorse.job_run (job_id, queue, type, state, priority, run_at)
				select md5(n::text)::uuid, 'children', 'child', 'ready', 0, now() from unnest(?) as n""",
				(Object) numbers);
	}

}
