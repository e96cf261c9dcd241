package dev.workhorse.internal.worker.lease;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.worker.Nodes;
import dev.workhorse.operations.JobDetails;
import dev.workhorse.operations.JobState;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.ChildJvm;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests with a worker in another JVM that is killed or paused.
 */
@Tag(Kind.PROCESS)
class CrashRecoveryIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	@AutoClose
	private final Nodes nodes = new Nodes(database);

	private static final Duration LEASE = Duration.ofSeconds(2);

	@Test
	void killedNodesJobRunsElsewhereAfterTheLease() {
		try (ChildJvm child = start("killed", false)) {
			child.awaitLine("working");
			UUID job = database.queue().enqueue("killed", "x", EnqueueOptions.defaults().queue("killed"));
			child.awaitLine("begun 1");
			survivor("killed");
			child.kill9();
			JobDetails done = this.nodes.await(job, JobState.SUCCEEDED);
			assertThat(done).returns(2, JobDetails::attempt).returns("\"survivor\"", JobDetails::result);
			assertThat(done.errors()).singleElement()
				.returns("lease-expired", JobDetails.AttemptError::kind)
				.returns(1, JobDetails.AttemptError::attempt);
		}
	}

	@Test
	void jobsThatNeverBeganLoseNoAttemptWithTheirNode() {
		EnqueueOptions options = EnqueueOptions.defaults().queue("innocent");
		// With a frozen clock, quick jobs take no time, and none that is claimed ahead is
		// released.
		try (ChildJvm child = start("innocent", true)) {
			child.awaitLine("working");
			this.nodes.await(database.queue().enqueue("innocent", "quick", options), JobState.SUCCEEDED);
			List<UUID> ahead = new ArrayList<>();
			List<UUID> once = new ArrayList<>();
			database.transaction().executeWithoutResult((status) -> {
				for (int i = 0; i < 2; i++) {
					database.queue().enqueue("innocent", "long", options.priority(9));
				}
				for (int i = 0; i < 5; i++) {
					ahead.add(database.queue().enqueue("innocent", "quick", options));
					once.add(database.queue().enqueue("innocent", "quick", options.maxAttempts(1)));
				}
			});
			this.nodes.await(ahead.get(0), JobState.RUNNING);
			assertThat(once).extracting((job) -> this.nodes.job(job).state()).containsOnly(JobState.READY);
			child.kill9();
			survivor("innocent");
			ahead.forEach(
					(job) -> assertThat(this.nodes.await(job, JobState.SUCCEEDED)).returns(1, JobDetails::attempt));
			once.forEach((job) -> this.nodes.await(job, JobState.SUCCEEDED));
			Polling.await("all ended").until(() -> database.count("job_run") == 0);
		}
	}

	@Test
	void pausedNodesResultIsRefusedAndItWorksOn() {
		// seen elsewhere: jobrunr/jobrunr#811, #1118, #1283, #763
		try (ChildJvm child = start("paused", false)) {
			child.awaitLine("working");
			UUID job = database.queue().enqueue("paused", "overtaken", EnqueueOptions.defaults().queue("paused"));
			child.awaitLine("begun 1");
			child.pause();
			Workhorse survivor = survivor("paused");
			JobDetails done = this.nodes.await(job, JobState.SUCCEEDED);
			survivor.stop(Duration.ofSeconds(5));
			child.resume();
			child.awaitLine("Lease lost");
			UUID next = database.queue().enqueue("paused", "quick", EnqueueOptions.defaults().queue("paused"));
			assertThat(this.nodes.await(next, JobState.SUCCEEDED)).returns("\"child\"", JobDetails::result);
			assertThat(this.nodes.job(job)).isEqualTo(done)
				.returns("\"survivor\"", JobDetails::result)
				.returns(2, JobDetails::attempt);
			assertThat(child.lines()).filteredOn((line) -> line.contains("Lease lost")).hasSize(1);
		}
	}

	private Workhorse survivor(String queue) {
		return this.nodes.start((node) -> node.workOn(queue, 2)
			.lease(LEASE)
			.handler(HandlerDefinition.of(queue, String.class, (payload, context) -> "survivor")));
	}

	private static ChildJvm start(String queue, boolean frozenClock) {
		return ChildJvm.of(ChildWorker.class)
			.args(database.database().jdbcUrl(), queue, Boolean.toString(frozenClock), Long.toString(LEASE.toMillis()))
			.start();
	}

}
