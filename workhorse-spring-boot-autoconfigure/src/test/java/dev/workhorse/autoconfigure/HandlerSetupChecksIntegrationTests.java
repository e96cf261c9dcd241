package dev.workhorse.autoconfigure;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

import dev.workhorse.Queue;
import dev.workhorse.event.DurableEventListener;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.loop.NodeClock;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.setup.SetupWarnings;
import dev.workhorse.operations.JobState;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link HandlerSetupChecks}.
 */
class HandlerSetupChecksIntegrationTests {

	@AutoClose
	private static final TestDatabase database = TestJobStore.migratedDatabase();

	private final ApplicationContextRunner application = TestJobStore.application(database);

	private final ApplicationContextRunner withBean = this.application.withBean("mail", HandlerDefinition.class,
			() -> HandlerDefinition.of("mail", String.class, (to, job) -> null));

	@Test
	void listenerInAnUnservedQueueWarnsAndRunsOnceThePropertyIsSet() {
		String property = "workhorse.worker.queues[crm].concurrency";
		ApplicationContextRunner withListener = this.application.withBean(Crm.class)
			.withPropertyValues("workhorse.retention.interval=1s");
		withListener.run((context) -> {
			context.publishEvent(new Paid(7));
			NodeClock.advance(Duration.ofMinutes(1));
			Polling.await("the warning")
				.untilAsserted(() -> assertThat(warnings(context)).singleElement()
					.asString()
					.contains("'crm.sync'", property));
			assertThat(TestJobStore.awaitNode(context).queues()).containsExactly("default");
		});
		withListener.withPropertyValues(property + "=1").run((context) -> {
			assertThat(context.getBean(Crm.class).synced).succeedsWithin(Polling.TIMEOUT);
			assertThat(warnings(context)).isEmpty();
		});
	}

	@Test
	void forgottenBeanWarnsAndRunsWithTheCustomizerOfTheMessage() {
		this.withBean.run((context) -> {
			assertThat(warnings(context)).singleElement()
				.asString()
				.endsWith("@Bean WorkhorseCustomizer register(@Qualifier(\"mail\") HandlerDefinition handler) "
						+ "{ return (builder) -> builder.handler(handler); }");
			assertThat(Internals.of(context.getBean(Workhorse.class)).workerStatus().types()).isEmpty();
		});
		this.withBean.withUserConfiguration(Registration.class).run((context) -> {
			TestJobStore.awaitState(context, context.getBean(Queue.class).enqueue("mail", "ada"), JobState.SUCCEEDED);
			assertThat(warnings(context)).isEmpty();
		});
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void forgottenLazyBeanWarnsWithoutBeingCreated() {
		this.application.withBean("lazy", HandlerDefinition.class, () -> {
			throw new IllegalStateException("Created");
		}, (bean) -> bean.setLazyInit(true)).run((context) -> assertThat(warnings(context)).hasSize(1));
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void webNodeNeedNotRegisterTheBean() {
		this.withBean.withPropertyValues("workhorse.worker.enabled=false")
			.run((context) -> assertThat(warnings(context)).isEmpty());
	}

	@ParameterizedTest
	@ValueSource(classes = { LazyRegistration.class, RegistrationByRole.class })
	@Tag(Kind.EXHAUSTIVE)
	void otherWaysToRegisterDoNotWarn(Class<?> registration) {
		this.withBean.withUserConfiguration(registration).run((context) -> assertThat(warnings(context)).isEmpty());
	}

	private static List<String> warnings(BeanFactory context) {
		return Internals.of(context.getBean(Workhorse.class))
			.nodeSetups()
			.list()
			.stream()
			.flatMap((node) -> node.warnings().stream())
			.filter((warning) -> Set.of("unserved-queue", "unregistered-handler").contains(warning.name()))
			.map(SetupWarnings.Entry::text)
			.toList();
	}

	record Paid(int order) {
	}

	static class Crm {

		final CompletableFuture<Paid> synced = new CompletableFuture<>();

		@DurableEventListener(id = "crm.sync", queue = "crm")
		void sync(Paid paid) {
			this.synced.complete(paid);
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class Registration {

		@Bean
		WorkhorseCustomizer register(@Qualifier("mail") HandlerDefinition handler) {
			return (builder) -> builder.handler(handler);
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class LazyRegistration {

		@Bean
		WorkhorseCustomizer register(ObjectProvider<HandlerDefinition> handlers) {
			return (builder) -> builder.handlers(() -> handlers.stream().toList());
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class RegistrationByRole {

		@Bean
		WorkhorseCustomizer register(List<HandlerDefinition> handlers) {
			return (builder) -> handlers.stream()
				.filter((each) -> each.type().startsWith("video."))
				.forEach(builder::handler);
		}

	}

}
