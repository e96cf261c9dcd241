package dev.workhorse.autoconfigure;

import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.operations.JobState;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The order of the worker and of the application's lifecycle beans.
 */
class StopOrderIntegrationTests {

	@AutoClose
	private static final TestDatabase database = TestJobStore.migratedDatabase();

	private final ApplicationContextRunner application = TestJobStore.application(database)
		.withBean(Mailer.class)
		.withBean(Handler.class);

	@Test
	void clientInALowerPhaseOutlastsARunningJob() {
		assertRunningJobSucceeds(this.application.withBean(Client.class, () -> new Client() {
			@Override
			public int getPhase() {
				return 0;
			}
		}));
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void listenerStopsTheWorkerBeforeAClientInTheDefaultPhase() {
		assertRunningJobSucceeds(this.application.withBean(Client.class).withBean(WorkerFirst.class));
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void handlerBeanCanAwaitAJobWhileItStops() {
		this.application.withBean(Client.class).withBean(Caller.class).run((context) -> {
			Caller caller = context.getBean(Caller.class);
			context.close();
			assertThat(caller.result).isEqualTo("flushed");
		});
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void beanCanTellAHandlerToFinish() {
		this.application.withBean(Client.class).run((context) -> {
			Mailer mailer = context.getBean(Mailer.class);
			UUID id = context.getBean(Workhorse.class).queue().enqueue("poll", null);
			Polling.await("the handler").until(() -> mailer.begun);
			context.close();
			assertThat(stateOf(id)).isEqualTo(JobState.SUCCEEDED);
		});
	}

	private static JobState stateOf(UUID id) {
		return Workhorse.builder(database.dataSource()).build().jobs().find(id).orElseThrow().state();
	}

	private static void assertRunningJobSucceeds(ApplicationContextRunner application) {
		application.run((context) -> {
			Workhorse workhorse = context.getBean(Workhorse.class);
			Mailer mailer = context.getBean(Mailer.class);
			Thread stopper = Thread.currentThread();
			mailer.stopping = () -> Stream.of(stopper.getStackTrace())
				.anyMatch((frame) -> frame.getMethodName().equals("stopWorker"));
			UUID id = workhorse.queue().enqueue("mail", "ann", EnqueueOptions.defaults().maxAttempts(1));
			Polling.await("the handler").until(() -> mailer.begun);

			context.close();

			assertThat(stateOf(id)).isEqualTo(JobState.SUCCEEDED);
			assertThat(mailer.client.isRunning()).isFalse();
		});
	}

	abstract static class DefaultPhase implements SmartLifecycle {

		private volatile boolean running;

		@Override
		public void start() {
			this.running = true;
		}

		@Override
		public void stop() {
			this.running = false;
		}

		@Override
		public boolean isRunning() {
			return this.running;
		}

	}

	static class Client extends DefaultPhase {

	}

	static class Caller extends DefaultPhase {

		private final Workhorse workhorse;

		private String result;

		Caller(Workhorse workhorse) {
			this.workhorse = workhorse;
		}

		@JobHandler("flush")
		String flush() {
			return "flushed";
		}

		@Override
		public void stop() {
			UUID id = this.workhorse.queue().enqueue("flush", null);
			this.result = this.workhorse.workflows().await(id, String.class, Polling.TIMEOUT);
			super.stop();
		}

	}

	static class Mailer {

		private final Client client;

		private volatile Callable<Boolean> stopping;

		private volatile boolean begun;

		Mailer(Client client) {
			this.client = client;
		}

		String send() {
			this.begun = true;
			Polling.await("the grace period").until(this.stopping);
			assertThat(this.client.isRunning()).isTrue();
			return "sent";
		}

	}

	record Handler(Mailer mailer) {

		@JobHandler("mail")
		String mail() {
			return this.mailer.send();
		}

		@JobHandler("poll")
		void poll() {
			this.mailer.begun = true;
			Polling.await("the stop of the client").until(() -> !this.mailer.client.isRunning());
		}

	}

	record WorkerFirst(Workhorse workhorse) {

		@EventListener(ContextClosedEvent.class)
		void stopWorker() {
			Internals.of(this.workhorse).stopWorker(Polling.TIMEOUT);
		}

	}

}
