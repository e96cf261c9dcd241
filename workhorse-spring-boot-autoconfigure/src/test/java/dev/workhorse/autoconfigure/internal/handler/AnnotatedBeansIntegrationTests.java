package dev.workhorse.autoconfigure.internal.handler;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;

import dev.workhorse.JobKey;
import dev.workhorse.JobType;
import dev.workhorse.Queue;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.conductor.Conductor;
import dev.workhorse.event.DurableEventListener;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.operations.JobState;
import dev.workhorse.recurring.Recurring;
import dev.workhorse.recurring.RecurringJobs;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Scope;
import org.springframework.context.event.EventListener;
import org.springframework.context.support.PropertySourcesPlaceholderConfigurer;
import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/**
 * Tests for placeholders, lazy beans, and events during startup and shutdown.
 */
class AnnotatedBeansIntegrationTests {

	@AutoClose
	private final TestDatabase database = TestJobStore.migratedDatabase();

	private final JdbcTemplate jdbc = new JdbcTemplate(this.database.dataSource());

	private final ApplicationContextRunner application = TestJobStore.application(this.database);

	@Test
	void annotationsResolvePlaceholdersAndExpressions() {
		this.application.withUserConfiguration(Configured.class)
			.withPropertyValues("q=mail", "ttl=90d")
			.run((context) -> {
				context.publishEvent(new Notice("a"));
				assertThat(this.jdbc.queryForList("select type from workhorse.job where queue = 'mail'", String.class))
					.containsExactly("mail.listener");
				context.getBean(Queue.class).enqueue(new Invoice(1));
				assertThat(this.jdbc.queryForObject(
						"select round(extract(epoch from key_expires_at - created_at) / 86400) from workhorse.job where type = 'invoice'",
						Integer.class))
					.isEqualTo(90);
				assertThat(context.getBean(RecurringJobs.class).list(null, 10).items()).singleElement()
					.satisfies((job) -> {
						assertThat(job.name()).isEqualTo("mail.report");
						assertThat(job.recurrence().every()).hasMinutes(15);
					});
				context.getBean(Conductor.class).emit("mail.sent", Map.of("template", "${name}"));
				Polling.await()
					.untilAsserted(() -> assertThat(this.jdbc
						.queryForList("select queue from workhorse.job where type = 'subscriber'", String.class))
						.containsExactly("MAIL"));
			});
	}

	@Test
	void missingPropertyFailsTheStart() {
		this.application.withUserConfiguration(Configured.class)
			.withPropertyValues("q=mail")
			.run((context) -> assertThat(context).getFailure()
				.hasMessageContainingAll("Configured.invoice", "'ttl' must be resolvable", "${ttl}"));
	}

	@ParameterizedTest
	@ValueSource(
			classes = { UndefinedFilter.class, UndefinedType.class, UndefinedId.class, UndefinedBesideLiteral.class })
	@Tag(Kind.EXHAUSTIVE)
	void undefinedPlaceholderFailsTheStartUntilItIsDefined(Class<?> handler) {
		ApplicationContextRunner lenient = this.application.withUserConfiguration(handler);
		for (ApplicationContextRunner runner : List.of(lenient,
				lenient.withBean(PropertySourcesPlaceholderConfigurer.class))) {
			runner.run((context) -> assertThat(context).getFailure()
				.hasMessageContainingAll("must be resolvable", "'name'", "write \\\\${ instead of ${"));
			runner.withPropertyValues("name=welcome").run((context) -> assertThat(context).hasNotFailed());
		}
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void literalTextKeepsItsBraces() {
		ApplicationContextRunner lenient = this.application.withUserConfiguration(Literal.class);
		for (ApplicationContextRunner runner : List.of(lenient,
				lenient.withBean(PropertySourcesPlaceholderConfigurer.class))) {
			runner.run((context) -> assertThat(context.getBean(JobHandlerBeans.class).get())
				.extracting(HandlerDefinition::type)
				.containsExactly("${a}.#{b}"));
		}
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void placeholderInTheNameOfAJobTypeFailsTheStart() {
		this.application.withUserConfiguration(NamedByItsPayload.class)
			.withPropertyValues("name=welcome")
			.run((context) -> assertThat(context).getFailure()
				.hasMessageContainingAll("@JobType of " + Named.class.getName(), "name it in @JobHandler"));
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void durationNeedsAUnitUnlessItIsZero() {
		ApplicationContextRunner runner = this.application.withUserConfiguration(Retained.class);
		runner.withPropertyValues("kept=30")
			.run((context) -> assertThat(context).getFailure().hasMessageContainingAll("failedRetention", "90d"));
		runner.withPropertyValues("kept=0").run((context) -> assertThat(context).hasNotFailed());
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void durableListenersHearEventsFromInitToDestroyMethods() {
		Listeners listeners = new Listeners();
		this.application.withBean(Listeners.class, () -> listeners)
			.withBean(Publisher.class)
			.run((context) -> assertThat(context).hasNotFailed());
		assertThat(this.jdbc.queryForList("select payload ->> 'text' from workhorse.job order by created_at",
				String.class))
			.containsExactly("created", "instantiated", "destroyed")
			.containsAll(listeners.heard);
	}

	@Test
	void handlersOfLazyBeansAreFoundOrRefused() {
		this.application.withUserConfiguration(LazyBeans.class).run((context) -> {
			for (String type : List.of("lazy", "prototype")) {
				UUID job = context.getBean(Queue.class).enqueue(type, Map.of());
				assertThat(TestJobStore.awaitFinished(context, job).state()).isEqualTo(JobState.SUCCEEDED);
			}
			assertThat(context.getBeanFactory().containsSingleton("withoutHandlers")).isFalse();
			assertThatException().isThrownBy(() -> context.getBean("indirect"))
				.withMessageContainingAll("'indirect' has handlers that cannot run", LazyMailer.class.getName());
		});
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void hiddenHandlerRunsOnceItsBeanIsEager() {
		Supplier<Mailer> factory = LazyMailer::new;
		this.application.withBean(Mailer.class, factory).run((context) -> {
			UUID job = context.getBean(Queue.class).enqueue("lazy", Map.of());
			assertThat(TestJobStore.awaitFinished(context, job).state()).isEqualTo(JobState.SUCCEEDED);
		});
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void lazyBeanWithHiddenHandlersThatCannotBeCreatedFailsTheStart() {
		this.application.withUserConfiguration(UncreatableBean.class)
			.run((context) -> assertThat(context).getFailure()
				.hasMessageContainingAll("Could not create bean 'mailer'", "as the return type"));
	}

	record Notice(String text) {
	}

	@JobType(value = "invoice", ttl = "${ttl}")
	record Invoice(@JobKey int id) {
	}

	static class Configured {

		@DurableEventListener(id = "${q}.listener", queue = "${q}", retryPolicy = "fixed:${delay:10s}",
				executionTimeout = "#{2 + 3}m")
		void listen(Notice notice) {
		}

		@JobHandler(failedRetention = "90d")
		void invoice(Invoice invoice) {
		}

		@JobHandler("${q}.report")
		@Recurring(every = "#{3 * 5}m")
		void report() {
		}

		@JobHandler(value = "subscriber", event = "${q}.sent", eventQueue = "#{'${q}'.toUpperCase()}",
				filter = "/template = '\\${name}'")
		void subscribe() {
		}

	}

	static class UndefinedFilter {

		@JobHandler(value = "subscriber", event = "sent", filter = "/template = '${name}'")
		void subscribe() {
		}

	}

	static class UndefinedType {

		@JobHandler("${name}")
		void handle() {
		}

	}

	static class UndefinedId {

		@DurableEventListener(id = "${name}")
		void listen(Notice notice) {
		}

	}

	static class UndefinedBesideLiteral {

		@JobHandler("\\${literal}.${name}")
		void handle() {
		}

	}

	static class Literal {

		@JobHandler("\\${a}.#{'#'}{b}")
		void handle() {
		}

	}

	@JobType("${name}")
	record Named(int id) {
	}

	static class NamedByItsPayload {

		@JobHandler
		void handle(Named payload) {
		}

	}

	static class Retained {

		@JobHandler(value = "retained", failedRetention = "${kept}")
		void handle() {
		}

	}

	static class Listeners {

		final List<String> heard = new ArrayList<>();

		@EventListener
		void plain(Notice notice) {
			this.heard.add(notice.text());
		}

		@DurableEventListener(id = "notice")
		void durable(Notice notice) {
		}

	}

	record Publisher(
			ApplicationEventPublisher events) implements InitializingBean, SmartInitializingSingleton, DisposableBean {

		@Override
		public void afterPropertiesSet() {
			this.events.publishEvent(new Notice("created"));
		}

		@Override
		public void afterSingletonsInstantiated() {
			this.events.publishEvent(new Notice("instantiated"));
		}

		@Override
		public void destroy() {
			this.events.publishEvent(new Notice("destroyed"));
		}

	}

	static class LazyBeans {

		@Bean
		@Lazy
		Mailer lazy() {
			return new LazyMailer();
		}

		@Bean
		@Scope("prototype")
		Mailer prototype() {
			return new PrototypeMailer();
		}

		@Bean
		@Lazy
		CharSequence withoutHandlers() {
			return UUID.randomUUID().toString();
		}

		@Bean
		@Lazy
		Mailer indirect() {
			Supplier<Mailer> factory = LazyMailer::new;
			return factory.get();
		}

	}

	static class UncreatableBean {

		@Bean
		@Lazy
		Mailer mailer(Notice missing) {
			return new LazyMailer();
		}

	}

	interface Mailer {

	}

	static class LazyMailer implements Mailer {

		@JobHandler("lazy")
		void send() {
		}

	}

	static class PrototypeMailer implements Mailer {

		@JobHandler("prototype")
		void send() {
		}

	}

}
