package dev.workhorse.autoconfigure.internal.event;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.workhorse.JobKey;
import dev.workhorse.autoconfigure.Says;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.event.DurableEventListener;
import dev.workhorse.handler.JobContext;
import dev.workhorse.runtime.Timers;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.aop.support.AopUtils;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.ApplicationEventMulticaster;
import org.springframework.context.event.EventListener;
import org.springframework.context.event.SimpleApplicationEventMulticaster;
import org.springframework.context.support.AbstractApplicationContext;
import org.springframework.core.ResolvableType;
import org.springframework.core.ResolvableTypeProvider;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests for application events that become jobs.
 */
class DurableEventListenerIntegrationTests {

	private static final List<String> SEEN = new CopyOnWriteArrayList<>();

	@AutoClose
	private static final TestDatabase database = TestJobStore.migratedDatabase();

	private final JdbcTemplate jdbc = new JdbcTemplate(database.dataSource());

	@BeforeEach
	void forget() {
		SEEN.clear();
		this.jdbc.execute("truncate workhorse.job, workhorse.job_run, workhorse.job_outcome, workhorse.declaration");
	}

	private static ApplicationContextRunner application(Class<?>... beans) {
		return TestJobStore.application(database).withUserConfiguration(beans);
	}

	/** Jobs are only stored, so that they can be counted. */
	private static ApplicationContextRunner publisher(Class<?>... beans) {
		return application(beans).withPropertyValues("workhorse.worker.enabled=false");
	}

	private List<String> jobs() {
		return this.jdbc.queryForList("select type from workhorse.job order by type", String.class);
	}

	private static TransactionTemplate transaction(ApplicationContext context) {
		return new TransactionTemplate(context.getBean(PlatformTransactionManager.class));
	}

	@Test
	void eachListenerGetsAJobOfItsOwnWithTheTransaction() {
		application(Receipts.class, Stock.class).run((context) -> {
			transaction(context).executeWithoutResult((transaction) -> {
				context.publishEvent(new OrderPaid("A-1", 17));
				assertThat(jobs()).isEmpty();
			});
			Polling.await("handled").until(() -> SEEN.size() == 2);
			assertThat(SEEN).containsExactlyInAnyOrder("receipt A-1 17 1", "stock A-1");
			assertThat(jobs()).containsExactlyInAnyOrder("receipts.send",
					Stock.class.getName() + ".reserve(OrderPaid)");
		});
	}

	@Test
	void nothingIsLeftOfATransactionThatRollsBack() {
		publisher(Receipts.class, Stock.class).run((context) -> {
			transaction(context).executeWithoutResult((transaction) -> {
				context.publishEvent(new OrderPaid("A-1", 17));
				transaction.setRollbackOnly();
			});
			assertThat(jobs()).isEmpty();
		});
	}

	@Test
	void eventOutsideATransactionIsStoredWhenThePublicationReturns() {
		publisher(Receipts.class, Stock.class).run((context) -> {
			context.publishEvent(new OrderPaid("A-1", 17));
			assertThat(jobs()).hasSize(2);
		});
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void listenersMatchAsThoseOfSpringDo() {
		application(Matching.class).run((context) -> {
			context.publishEvent(new Created<>("order", String.class));
			context.publishEvent(new Created<>(17, Integer.class));
			context.publishEvent(new Shipped("A-1"));
			context.publishEvent(Map.of("a", 1));
			context.publishEvent("text");
			assertThatIllegalArgumentException().isThrownBy(() -> context.publishEvent(new Envelope<>("text")))
				.withMessageContainingAll("durableEnvelope", "ResolvableTypeProvider");
			List<String> matched = context.getBean(Matching.class).matched;
			assertThat(matched).containsExactlyInAnyOrder("created text order", "created number 17", "shipped A-1",
					"progress A-1", "map {a=1}");
			Polling.await("handled").until(() -> SEEN.size() == matched.size());
			assertThat(SEEN).containsExactlyInAnyOrderElementsOf(matched);
		});
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void listenersMayBeBehindProxies() {
		application(Proxied.class, Ledger.class, PostingLedger.class).run((context) -> {
			assertThat(AopUtils.isCglibProxy(context.getBean(Ledger.class))).isTrue();
			assertThat(AopUtils.isJdkDynamicProxy(context.getBean(Posting.class))).isTrue();
			context.publishEvent(new OrderPaid("A-1", 17));
			Polling.await("handled").until(() -> SEEN.size() == 2);
			assertThat(SEEN).containsExactlyInAnyOrder("class", "interface");
		});
	}

	@Test
	void listenerThatFailsHarmsNeitherThePublisherNorOthers() {
		application(Failing.class, Receipts.class).run((context) -> {
			context.publishEvent(new OrderPaid("A-1", 17));
			Polling.await("retried").until(() -> SEEN.size() == 3);
			assertThat(SEEN).containsExactlyInAnyOrder("failing", "failing", "receipt A-1 17 1");
		});
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void listenerThatTakesTooLongIsInterruptedAndTriedAgain() {
		application(Slow.class).run((context) -> {
			context.publishEvent(new OrderPaid("A-1", 17));
			Polling.await("the listener").until(context.getBean(Slow.class).never::hasQueuedThreads);
			Timers.timeOut(context.getBean(Workhorse.class));
			Polling.await("retried").until(() -> SEEN.size() == 2);
			assertThat(SEEN).containsExactly("interrupted", "in time");
		});
	}

	@Test
	void repeatedKeyIsIgnoredWhateverElseTheEventSays() {
		publisher(Receipts.class, Stock.class, Shipping.class).run((context) -> {
			context.publishEvent(new Shipped("A-1"));
			transaction(context).executeWithoutResult((transaction) -> {
				context.publishEvent(new OrderShipped("A-1", "by truck"));
				context.publishEvent(new OrderShipped("A-1", "by truck"));
				context.publishEvent(new OrderShipped("A-1", "by ship"));
				context.publishEvent(new OrderShipped("A-2", "by ship"));
			});
			assertThat(jobs()).containsExactly("shipping.one", "shipping.one", "shipping.two", "shipping.two");
			assertThat(this.jdbc.queryForList("select payload ->> 'how' from workhorse.job", String.class))
				.containsOnly("by truck", "by ship");
		});
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void eventsWithSeveralListenersUseNoSubtransactions() {
		publisher(Receipts.class, Stock.class, Shipping.class).run((context) -> {
			transaction(context).executeWithoutResult((transaction) -> {
				for (int i = 0; i < 65; i++) {
					context.publishEvent(new OrderPaid("A-" + i, 17));
					context.publishEvent(new OrderShipped("A-" + i, "by ship"));
				}
			});
			assertThat(this.jdbc.queryForList("select count(*) from workhorse.job group by xmin::text", Integer.class))
				.containsExactly(260);
		});
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void exceptionOfAnotherListenerKeepsNoJobFromBeingStored() {
		publisher(Receipts.class, Refusing.class).run((context) -> {
			transaction(context).executeWithoutResult((transaction) -> assertThatIllegalStateException()
				.isThrownBy(() -> context.publishEvent(new OrderPaid("A-1", 17))));
			assertThat(jobs()).containsExactly("receipts.send");
		});
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void eventsThatArePublishedOnOtherThreadsStayInTheTransaction() {
		publisher(Receipts.class, Asynchronous.class).run((context) -> {
			transaction(context).executeWithoutResult((transaction) -> {
				context.publishEvent(new OrderPaid("A-1", 17));
				transaction.setRollbackOnly();
			});
			assertThat(jobs()).isEmpty();
			context.publishEvent(new OrderPaid("A-1", 17));
			assertThat(jobs()).containsExactly("receipts.send");
		});
	}

	@Test
	void listenerThatIsRenamedKeepsItsJobsByItsId() {
		publisher(Receipts.class).run((context) -> context.publishEvent(new OrderPaid("A-1", 17)));
		application(RenamedReceipts.class).run((context) -> Polling.await("handled").until(() -> !SEEN.isEmpty()));
		assertThat(SEEN).containsExactly("renamed A-1");
	}

	@ParameterizedTest
	@ValueSource(classes = { SpringEvent.class, AnyEvent.class, NoEvent.class, AbstractEvent.class, Returning.class,
			Twice.class, BadKey.class })
	@Tag(Kind.EXHAUSTIVE)
	void listenerThatCannotWorkEndsTheStart(Class<?> listener) {
		application(listener).run((context) -> assertThat(context).getFailure()
			.hasStackTraceContaining(listener.getAnnotation(Says.class).value()));
	}

	record OrderPaid(String id, int amount) {

	}

	record OrderShipped(@JobKey String id, String how) {

	}

	@JsonTypeInfo(use = JsonTypeInfo.Id.CLASS)
	interface Progress {

		String id();

	}

	record Shipped(String id) implements Progress {

	}

	record Created<T>(T value, Class<T> type) implements ResolvableTypeProvider {

		@Override
		public ResolvableType getResolvableType() {
			return ResolvableType.forClassWithGenerics(Created.class, this.type);
		}

	}

	record Envelope<T>(T content) {

	}

	static class Receipts {

		@DurableEventListener(id = "receipts.send")
		void send(OrderPaid event, JobContext job) {
			SEEN.add("receipt " + event.id() + " " + event.amount() + " " + job.attempt());
		}

	}

	static class RenamedReceipts {

		@DurableEventListener(id = "receipts.send")
		void sendByMail(OrderPaid event) {
			SEEN.add("renamed " + event.id());
		}

	}

	static class Stock {

		@DurableEventListener
		void reserve(OrderPaid event) {
			SEEN.add("stock " + event.id());
		}

	}

	static class Shipping {

		@DurableEventListener(id = "shipping.one")
		void one(OrderShipped event) {
		}

		@DurableEventListener(id = "shipping.two")
		void two(OrderShipped event) {
		}

	}

	/**
	 * The same events for listeners of both kinds.
	 */
	static class Matching {

		private final List<String> matched = new CopyOnWriteArrayList<>();

		@EventListener
		void texts(Created<String> event) {
			this.matched.add("created text " + event.value());
		}

		@EventListener
		void numbers(Created<Integer> event) {
			this.matched.add("created number " + event.value());
		}

		@EventListener
		void shipped(Shipped event) {
			this.matched.add("shipped " + event.id());
		}

		@EventListener
		void progress(Progress event) {
			this.matched.add("progress " + event.id());
		}

		@EventListener
		void envelope(Envelope<String> event) {
			this.matched.add("envelope " + event.content());
		}

		@EventListener
		void map(Map<?, ?> event) {
			this.matched.add("map " + event);
		}

		@DurableEventListener
		void durableTexts(Created<String> event) {
			SEEN.add("created text " + event.value());
		}

		@DurableEventListener
		void durableNumbers(Created<Integer> event) {
			SEEN.add("created number " + event.value());
		}

		@DurableEventListener
		void durableShipped(Shipped event) {
			SEEN.add("shipped " + event.id());
		}

		@DurableEventListener
		void durableProgress(Progress event) {
			SEEN.add("progress " + event.id());
		}

		@DurableEventListener
		void durableEnvelope(Envelope<String> event) {
			SEEN.add("envelope " + event.content());
		}

		@DurableEventListener
		void durableMap(Map<?, ?> event) {
			SEEN.add("map " + event);
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableTransactionManagement
	static class Proxied {

	}

	static class Ledger {

		@DurableEventListener
		@Transactional
		void post(OrderPaid event) {
			SEEN.add("class");
		}

	}

	interface Posting {

		void post(OrderPaid event);

	}

	static class PostingLedger implements Posting {

		@Override
		@DurableEventListener
		@Transactional
		public void post(OrderPaid event) {
			SEEN.add("interface");
		}

	}

	static class Failing {

		private final AtomicInteger calls = new AtomicInteger();

		@DurableEventListener(retryPolicy = "fixed:PT0.01S")
		void fail(OrderPaid event) {
			SEEN.add("failing");
			if (this.calls.incrementAndGet() == 1) {
				throw new IllegalArgumentException("not yet");
			}
		}

	}

	static class Slow {

		private final Semaphore never = new Semaphore(0);

		@DurableEventListener(executionTimeout = "PT1H", retryPolicy = "fixed:PT0.01S")
		void pack(OrderPaid event, JobContext job) {
			try {
				if (job.attempt() == 1) {
					this.never.acquire();
				}
				// The retry can overtake the thread that was interrupted.
				Polling.await("the first attempt").until(() -> !SEEN.isEmpty());
				SEEN.add("in time");
			}
			catch (InterruptedException ex) {
				SEEN.add("interrupted");
			}
		}

	}

	static class Refusing {

		@EventListener
		void refuse(OrderPaid event) {
			throw new IllegalStateException("no");
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class Asynchronous {

		@Bean(AbstractApplicationContext.APPLICATION_EVENT_MULTICASTER_BEAN_NAME)
		ApplicationEventMulticaster multicaster() {
			SimpleApplicationEventMulticaster multicaster = new SimpleApplicationEventMulticaster();
			multicaster.setTaskExecutor(new SimpleAsyncTaskExecutor());
			return multicaster;
		}

	}

	@Says("an ApplicationEvent, which cannot be stored")
	static class SpringEvent {

		@DurableEventListener
		void on(ApplicationReadyEvent event) {
		}

	}

	@Says("does not say which event it listens for")
	static class AnyEvent {

		@DurableEventListener
		void on(Object event) {
		}

	}

	@Says("does not say which event it listens for")
	static class NoEvent {

		@DurableEventListener
		void on() {
		}

	}

	@Says("which is abstract, so the event cannot be read back")
	static class AbstractEvent {

		@DurableEventListener
		void on(Posting event) {
		}

	}

	@Says("returns a value, which would be ignored")
	static class Returning {

		@DurableEventListener
		OrderShipped on(OrderPaid event) {
			return new OrderShipped(event.id(), "by truck");
		}

	}

	@Says("is an @EventListener, too")
	static class Twice {

		@DurableEventListener
		@EventListener
		void on(OrderPaid event) {
		}

	}

	@Says("must be a string, integer, boolean, enum, UUID or java.time value")
	static class BadKey {

		@DurableEventListener
		void on(Keyed event) {
		}

		record Keyed(@JobKey double value) {

		}

	}

}
