package dev.workhorse.internal.worker.lease;

import java.time.Duration;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;

import dev.workhorse.CoreDatabase;
import dev.workhorse.internal.worker.Nodes;
import dev.workhorse.operations.JobState;
import dev.workhorse.runtime.Workhorse;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the {@link CrashQuarantine} of a node learns which jobs are awaited.
 */
class AwaitedAfterCrashesIntegrationTests {

	private static final Duration PATIENCE = Duration.ofSeconds(30);

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	@AutoClose
	private final Nodes nodes = new Nodes(database);

	@Test
	void quarantinedJobRunsOnceItIsAwaited() {
		Set<UUID> jobs = Set.of(database.queue().enqueue("work", 1), database.queue().enqueue("work", 2));
		database.jdbc().update("update workhorse.job_run set crashes = 2");
		CompletableFuture<UUID> runsAlone = new CompletableFuture<>();
		Workhorse node = this.nodes
			.start((builder) -> builder.handler(Nodes.handling("work", Integer.class, (n, job) -> {
				if (runsAlone.complete(job.jobId())) {
					new CountDownLatch(1).await();
				}
				return "done";
			})));
		assertThat(runsAlone).succeedsWithin(PATIENCE);
		UUID other = jobs.stream().filter((job) -> !job.equals(runsAlone.join())).findFirst().orElseThrow();
		this.nodes.await(other, JobState.RUNNING);
		this.nodes.pollAndClaim();
		assertThat(node.workflows().await(other, String.class, PATIENCE)).isEqualTo("done");
	}

}
