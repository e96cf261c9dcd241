package dev.workhorse.internal.worker.lease;

import java.util.Collections;
import java.util.UUID;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.internal.worker.Nodes;
import dev.workhorse.testsupport.ChildJvm;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for jobs that harm their JVM.
 */
@Tag(Kind.PROCESS)
class HarmfulJobsIntegrationTests {

	@AutoClose
	private final CoreDatabase database = CoreDatabase.unused();

	@Test
	void nodeResumesOrIsDownAfterAHandlerHasFilledItsHeap() {
		enqueueMails(100, 20);
		this.database.queue().enqueue("fill", 0);
		enqueueMails(200, 20);
		try (ChildJvm child = start()) {
			if (child.awaitLine("status: ").endsWith("up")) {
				Polling.await("all ended").until(() -> this.database.count("job_run") == 0);
				assertThat(this.database.count("job_outcome where state <> 'succeeded'")).isZero();
			}
		}
	}

	@Test
	void jobThatKillsItsJvmTakesNoNeighbourAlong() {
		enqueueMails(4, 200);
		UUID export = this.database.queue().enqueue("kill", 0);
		enqueueMails(5, 200);
		for (int i = 0; i < 3; i++) {
			try (ChildJvm child = start()) {
				assertThat(child.exitCode()).isOne();
			}
			// the next node recovers all jobs at once
			this.database.clock().advance(Nodes.LEASE.multipliedBy(2));
		}
		try (ChildJvm child = start()) {
			Polling.await("all ended").until(() -> this.database.count("job_run") == 0);
			assertThat(child.isAlive()).isTrue();
		}
		assertThat(this.database.jdbc()
			.queryForList("select job_id from workhorse.job_outcome where state <> 'succeeded'", UUID.class))
			.containsExactly(export);
	}

	private void enqueueMails(int count, int millis) {
		this.database.queue()
			.enqueueAll(Collections.nCopies(count, new EnqueueRequest("mail", millis, EnqueueOptions.defaults())));
	}

	private ChildJvm start() {
		return ChildJvm.of(HarmfulWorker.class).jvmArgs("-Xmx64m").args(this.database.database().jdbcUrl()).start();
	}

}
