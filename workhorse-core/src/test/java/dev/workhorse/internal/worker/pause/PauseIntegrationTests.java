package dev.workhorse.internal.worker.pause;

import java.util.UUID;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.view.OperatorJobs;
import dev.workhorse.internal.view.PausedQueue;
import dev.workhorse.internal.view.UnhandledType;
import dev.workhorse.internal.worker.Nodes;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.JobState;
import dev.workhorse.runtime.Loops;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Paused queues, and jobs that no node would take.
 */
class PauseIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	@AutoClose
	private final Nodes nodes = new Nodes(database);

	private final OperatorJobs jobs = database.jobs();

	@Test
	void pausedQueueAcceptsButRunsNothingUntilItIsResumed() {
		assertThat(this.jobs.pause("paused", new Audit("ada", "provider is down"))).isTrue();
		assertThat(this.jobs.pause("paused", new Audit("bob", "me too"))).isFalse();
		assertThat(this.jobs.pausedQueues()).singleElement()
			.extracting(PausedQueue::queue, PausedQueue::by, PausedQueue::reason)
			.containsExactly("paused", "ada", "provider is down");
		this.nodes.start((node) -> node.workOn("paused", 2)
			.workOn("open", 2)
			.handler(HandlerDefinition.of("any", Integer.class, (payload, context) -> payload)));
		UUID waiting = database.queue().enqueue("any", 1, EnqueueOptions.defaults().queue("paused"));
		UUID other = database.queue().enqueue("any", 2, EnqueueOptions.defaults().queue("open"));
		this.nodes.await(other, JobState.SUCCEEDED);
		this.nodes.pollAndClaim();
		assertThat(this.nodes.job(waiting).state()).isEqualTo(JobState.READY);
		assertThat(this.jobs.resume("paused")).isTrue();
		assertThat(this.jobs.resume("paused")).isFalse();
		this.nodes.await(waiting, JobState.SUCCEEDED);
	}

	@Test
	void claimTakesNothingFromAPausedQueue() {
		Loops loops = Loops.of(this.nodes.start((node) -> node.manual()
			.workOn("stepped", 1)
			.handler(HandlerDefinition.of("stepped", Integer.class, (payload, context) -> payload))));
		UUID job = database.queue().enqueue("stepped", 1, EnqueueOptions.defaults().queue("stepped"));
		this.jobs.pause("stepped", new Audit("ada", "provider is down"));
		loops.poll();
		assertThat(loops.claim("stepped")).isEmpty();
		this.jobs.resume("stepped");
		assertThat(loops.claim("stepped")).containsExactly(job);
	}

	@Test
	void jobsWithoutAHandlerAreShownUntilANodeHasOne() {
		// left alone, and visible; seen elsewhere: kagkarlsson/db-scheduler#61
		UUID job = database.queue().enqueue("future-type", 1);
		this.nodes.start((node) -> node.handler(HandlerDefinition.of("known", Integer.class, (payload, context) -> 1)));
		Polling.await("shown as unhandled")
			.until(() -> this.jobs.unhandledTypes().contains(new UnhandledType("default", "future-type", 1)));
		this.nodes
			.start((node) -> node.handler(HandlerDefinition.of("future-type", Integer.class, (payload, context) -> 1)));
		this.nodes.await(job, JobState.SUCCEEDED);
		assertThat(this.jobs.unhandledTypes()).isEmpty();
	}

}
