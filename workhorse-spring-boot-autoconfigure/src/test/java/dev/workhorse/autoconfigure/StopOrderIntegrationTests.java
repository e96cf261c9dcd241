package dev.workhorse.autoconfigure;

import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.stream.Stream;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.operations.JobState;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.runtime.WorkhorseBuilder;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The order of the worker and of the application's lifecycle beans in the default phase.
 */
class StopOrderIntegrationTests {

	@AutoClose
	private static final TestDatabase database = TestJobStore.migratedDatabase();

	private final ApplicationContextRunner application = TestJobStore.application(database)
		.withBean(Client.class)
		.withBean(Mailer.class);

	@Test
	void clientOfAHandlerOutlastsItsJobWhenTheContextStops() {
		assertRunningJobSucceeds(this.application.withBean(Handler.class), ConfigurableApplicationContext::stop);
	}

	@Test
	void clientOfALazyHandlerOutlastsItsJobWhenTheContextCloses() {
		assertRunningJobSucceeds(
				this.application.withBean(Handler.class)
					.withInitializer((context) -> context
						.addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor())),
				ConfigurableApplicationContext::close);
	}

	@Test
	void clientOfACustomizerOutlastsItsJob() {
		assertRunningJobSucceeds(this.application.withBean(Customizer.class), ConfigurableApplicationContext::close);
	}

	@Test
	void callerThatNoHandlerUsesCanAwaitAJobWhileItStops() {
		this.application.withBean(Handler.class).withBean(Caller.class).run((context) -> {
			Caller caller = context.getBean(Caller.class);
			context.close();
			assertThat(caller.result).isEqualTo("flushed");
		});
	}

	private static void assertRunningJobSucceeds(ApplicationContextRunner application,
			Consumer<ConfigurableApplicationContext> stop) {
		application.run((context) -> {
			Workhorse workhorse = context.getBean(Workhorse.class);
			Mailer mailer = context.getBean(Mailer.class);
			Thread stopper = Thread.currentThread();
			mailer.stopping = () -> Stream.of(stopper.getStackTrace())
				.anyMatch((frame) -> frame.getMethodName().equals("stopWorker"));
			UUID id = workhorse.queue().enqueue("mail", "ann", EnqueueOptions.defaults().maxAttempts(1));
			Polling.await("the handler").until(() -> mailer.begun);

			stop.accept(context);

			assertThat(Workhorse.builder(database.dataSource()).build().jobs().find(id).orElseThrow().state())
				.isEqualTo(JobState.SUCCEEDED);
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

		@JobHandler("flush")
		String flush() {
			return "flushed";
		}

	}

	record Customizer(Mailer mailer) implements WorkhorseCustomizer {

		@Override
		public void customize(WorkhorseBuilder builder) {
			builder.handler(HandlerDefinition.of("mail", String.class, (to, job) -> this.mailer.send()));
		}

	}

}
