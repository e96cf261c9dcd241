package dev.workhorse.autoconfigure;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import dev.workhorse.Queue;
import dev.workhorse.conductor.Conductor;
import dev.workhorse.event.DurableEventListener;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.slf4j.MDC;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for values of the MDC that go with a job.
 */
class MdcIntegrationTests {

	private static final List<String> SEEN = new CopyOnWriteArrayList<>();

	@AutoClose
	private static final TestDatabase database = TestJobStore.migratedDatabase();

	@BeforeEach
	void setValues() {
		SEEN.clear();
		MDC.put("tenant", "acme");
		MDC.put("user", "ada");
		MDC.put("secret", "no");
	}

	@AfterEach
	void clear() {
		MDC.clear();
	}

	@Test
	void handlersHaveTheValuesOfTheRequestThatLedToThem() {
		TestJobStore.application(database)
			.withUserConfiguration(Handlers.class)
			.withPropertyValues("workhorse.context.mdc=tenant,user")
			.run((context) -> {
				context.getBean(Queue.class).enqueue("parent");
				context.getBean(Conductor.class).emit("told", 1);
				context.publishEvent(new Published(1));
				Polling.await("handled").until(() -> SEEN.size() == 4);
				assertThat(SEEN).containsExactlyInAnyOrder("parent acme ada null", "child acme ada null",
						"subscriber acme ada null", "listener acme ada null");
				MDC.remove("user");
				context.publishEvent(new Published(2));
				Polling.await("handled").until(() -> SEEN.size() == 5);
				assertThat(SEEN).last().isEqualTo("listener acme null null");
			});
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	@Tag(Kind.EXHAUSTIVE)
	void valuesThatCannotBeStoredAreNamedOnce(CapturedOutput output) {
		MDC.put("user", "x".repeat(5_000));
		MDC.put("secret", "a\0b");
		TestJobStore.application(database)
			.withUserConfiguration(Handlers.class)
			.withPropertyValues("workhorse.context.mdc=user,secret,tenant")
			.run((context) -> {
				context.publishEvent(new Published(1));
				context.publishEvent(new Published(2));
				Polling.await("handled").until(() -> SEEN.size() == 2);
				assertThat(SEEN).containsOnly("listener acme null null");
			});
		assertThat(output.getAll()).containsOnlyOnce("'mdc.user' has 5000 characters")
			.containsOnlyOnce("'mdc.secret' contains a NUL")
			.contains("4096")
			.doesNotContain("xxxx");
	}

	@Test
	void nothingIsStoredUnlessItIsAskedFor() {
		TestJobStore.application(database).withUserConfiguration(Handlers.class).run((context) -> {
			context.publishEvent(new Published(1));
			Polling.await("handled").until(() -> SEEN.size() == 1);
			assertThat(SEEN).containsExactly("listener null null null");
		});
	}

	record Published(int number) {

	}

	static class Handlers {

		@JobHandler("parent")
		void parent(JobContext job) {
			see("parent");
			job.invokeChild("child", "child", null);
		}

		@JobHandler("child")
		void child() {
			see("child");
		}

		@JobHandler(value = "subscriber", event = "told")
		void subscriber() {
			see("subscriber");
		}

		@DurableEventListener
		void listener(Published event) {
			see("listener");
		}

		private static void see(String handler) {
			SEEN.add("%s %s %s %s".formatted(handler, MDC.get("tenant"), MDC.get("user"), MDC.get("secret")));
		}

	}

}
