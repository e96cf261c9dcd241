package dev.workhorse.internal.worker;

import java.util.Collections;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.testsupport.ChildJvm;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for jobs that harm their JVM.
 */
@Tag(Kind.PROCESS)
class HarmfulJobsIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	@Test
	void nodeResumesOrIsDownAfterAHandlerHasFilledItsHeap() {
		enqueueMails(100, 20);
		database.queue().enqueue("fill", 0);
		enqueueMails(200, 20);
		try (ChildJvm child = start()) {
			if (child.awaitLine("status: ").endsWith("up")) {
				Polling.await("all ended").until(() -> database.count("job_run") == 0);
				assertThat(database.count("job_outcome where state <> 'succeeded'")).isZero();
			}
		}
	}

	private static void enqueueMails(int count, int millis) {
		database.queue()
			.enqueueAll(Collections.nCopies(count, new EnqueueRequest("mail", millis, EnqueueOptions.defaults())));
	}

	private static ChildJvm start() {
		return ChildJvm.of(HarmfulWorker.class).jvmArgs("-Xmx64m").args(database.database().jdbcUrl()).start();
	}

}
