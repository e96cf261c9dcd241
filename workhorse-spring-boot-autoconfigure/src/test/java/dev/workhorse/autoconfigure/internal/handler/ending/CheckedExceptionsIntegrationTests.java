package dev.workhorse.autoconfigure.internal.handler.ending;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.EnqueueResult;
import dev.workhorse.RetryPolicy;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.autoconfigure.internal.handler.ending.ScriptedHandlers.Script;
import dev.workhorse.autoconfigure.internal.handler.ending.ScriptedHandlers.Scripts;
import dev.workhorse.autoconfigure.internal.handler.ending.ScriptedHandlers.TransactionalBean;
import dev.workhorse.event.DurableEventListener;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobFailureHandler;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.handler.JobItem;
import dev.workhorse.handler.PermanentFailureException;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.JobState;
import dev.workhorse.runtime.Timers;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.TestDatabase;
import org.aspectj.lang.ProceedingJoinPoint;
import org.aspectj.lang.annotation.Around;
import org.aspectj.lang.annotation.Aspect;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.commons.util.ExceptionUtils;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.EnableAspectJAutoProxy;
import org.springframework.core.annotation.Order;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.resilience.annotation.EnableResilientMethods;
import org.springframework.resilience.annotation.Retryable;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.interceptor.NameMatchTransactionAttributeSource;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.interceptor.TransactionAttributeSource;
import org.springframework.transaction.interceptor.TransactionInterceptor;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.assertThatIOException;

/**
 * A checked exception or a lost job rolls back a {@code @Transactional} handler. Its
 * services keep Spring's commit, unless they were stopped.
 */
@SpringJUnitConfig({ JdbcEndingsIntegrationTests.Application.class, CheckedExceptionsIntegrationTests.Undeclared.class,
		CheckedExceptionsIntegrationTests.Fallback.class, CheckedExceptionsIntegrationTests.Translator.class,
		CheckedExceptionsIntegrationTests.WovenAspect.class, CheckedExceptionsIntegrationTests.Woven.class,
		CheckedExceptionsIntegrationTests.Namesake.class, CheckedExceptionsIntegrationTests.WovenInProxy.class })
@DirtiesContext
@ExtendWith(OutputCaptureExtension.class)
@Tag(Kind.EXHAUSTIVE)
class CheckedExceptionsIntegrationTests {

	private static final Audit AUDIT = new Audit("test", "checked");

	private static final EnqueueOptions OPTIONS = EnqueueOptions.defaults()
		.maxAttempts(3)
		.retryPolicy(RetryPolicy.fixed(Duration.ofMillis(1)));

	@AutoClose
	private static final TestDatabase database = TestJobStore.migratedDatabase();

	@Autowired
	private Workhorse node;

	@Autowired
	private Scripts scripts;

	@Autowired
	private TransactionalBean service;

	@Autowired
	private Undeclared undeclared;

	@Autowired
	private JdbcTemplate jdbc;

	private final AtomicInteger transfers = new AtomicInteger();

	private CapturedOutput output;

	@DynamicPropertySource
	static void connect(DynamicPropertyRegistry properties) {
		AbstractEndingsTests.prepare(database, properties);
	}

	@BeforeEach
	void prepare(CapturedOutput output) {
		this.output = output;
		this.jdbc.update("delete from entry");
	}

	@ParameterizedTest
	@CsvSource({ "undeclared, effect, 1", "undeclared, checkpoint, 1", "undeclared, service, 1",
			"undeclared.batch, effect, 1", "annotation, effect, 1", "undeclared.keeping, effect, 3",
			"undeclared, handler, 1", "annotation, handler, 1", "undeclared.jakarta, handler, 1",
			"undeclared.retried, handler, 1", "undeclared.translated, handler, 1", "woven, handler, 1",
			"woven.proxied, handler, 1", "woven.keeping, handler, 3" })
	void checkedExceptionRollsBackUnlessARuleNamesIt(String type, String thrower, int debits) {
		assertThat(run(type, (job) -> {
			debit();
			switch (thrower) {
				case "effect" -> transferInEffect(job);
				case "checkpoint" -> job.checkpoint("transfer", Integer.class, this::transfer);
				case "service" -> this.service.serve(this::transferInEffect, job);
				default -> transfer();
			}
		})).isEqualTo(JobState.SUCCEEDED);
		assertThat(debits()).isEqualTo(debits);
	}

	@Test
	void checkedExceptionRollsBackAListenerAndAFailureHandler(@Autowired ApplicationEventPublisher events) {
		this.scripts.byName.put("follow-up", (job) -> {
			debit();
			throw new IOException("The bank is down");
		});
		events.publishEvent(new Announced("follow-up"));
		this.node.queue().enqueue("doomed", "follow-up");
		Polling.await("the two jobs and the failure job").until(() -> this.jdbc.queryForObject("""
				select count(*)
				from workhorse.job_outcome join workhorse.job on id = job_id
				where cast(payload as text) like '%follow-up%' and state = 'failed'
				""", Integer.class) == 3);
		assertThat(debits()).isZero();
	}

	@Test
	void effectIsRetriedWithTheKeyThatAnEarlierEffectHasMade() {
		Set<UUID> keys = ConcurrentHashMap.newKeySet();
		run("undeclared", (job) -> {
			keys.add(job.effect("key", UUID.class, UUID::randomUUID));
			transferInEffect(job);
		});
		assertThat(keys).hasSize(1);
	}

	@Test
	void noRollbackForKeepsTheRowThatAnEarlierEffectHasReported() {
		String rows = "select cast(entry as text) from entry";
		List<String> reported = new CopyOnWriteArrayList<>();
		run("undeclared.keeping", (job) -> {
			if (debits() == 0) {
				debit();
			}
			job.effect("mail", Boolean.class, () -> reported.addAll(this.jdbc.queryForList(rows, String.class)));
			transferInEffect(job);
		});
		assertThat(this.jdbc.queryForList(rows, String.class)).isEqualTo(reported);
	}

	@ParameterizedTest
	@CsvSource({ "undeclared, 3", "undeclared.keeping, 1" })
	void checkpointIsRolledBackWithTheHandlersWrites(String type, int runs) {
		AtomicInteger checkpoints = new AtomicInteger();
		run(type, (job) -> {
			job.checkpoint("first", Integer.class, checkpoints::incrementAndGet);
			job.checkpoint("transfer", Integer.class, this::transfer);
		});
		assertThat(checkpoints).hasValue(runs);
	}

	@Test
	void waitCommitsAWovenTransaction() {
		assertThat(run("woven", (job) -> {
			job.checkpoint("debit", Boolean.class, () -> {
				debit();
				return true;
			});
			job.sleep("nap", Duration.ofMillis(1));
		})).isEqualTo(JobState.SUCCEEDED);
		assertThat(debits()).isOne();
	}

	@Test
	void serviceWithTheNameOfItsHandlerKeepsItsCommit() {
		this.scripts.byName.put("service", (job) -> {
			debit();
			transfer();
		});
		assertThat(run("namesake",
				(job) -> assertThatException().isThrownBy(() -> this.undeclared.handle("service", job))))
			.isEqualTo(JobState.SUCCEEDED);
		assertThat(debits()).isOne();
	}

	@ParameterizedTest
	@ValueSource(strings = { "undeclared.keeping", "undeclared.retried" })
	void handlerThatReturnsAfterItsTimeoutNeitherCommitsNorIsCalledAgain(String type) {
		AtomicInteger calls = new AtomicInteger();
		this.scripts.byName.put("script", (job) -> {
			calls.incrementAndGet();
			debit();
			CompletableFuture.runAsync(() -> Timers.timeOut(this.node)).join();
			Thread.interrupted();
		});
		UUID job = this.node.queue()
			.enqueue(type, "script", OPTIONS.maxAttempts(1).executionTimeout(Duration.ofHours(1)));
		Polling.await("the end of the call").until(this.scripts.endedCalls(job)::tryAcquire);
		assertThat(awaitEnd(job)).isEqualTo(JobState.FAILED);
		assertThat(calls).hasValue(1);
		assertThat(debits()).isZero();
	}

	@Test
	void batchThatHasLostOneJobRollsBackAndRunsTheOtherAgain() {
		AtomicBoolean first = new AtomicBoolean(true);
		List<UUID> lost = new CopyOnWriteArrayList<>();
		this.scripts.batch = (items) -> {
			items.forEach((item) -> debit());
			if (first.getAndSet(false)) {
				JobContext job = items.get(0).context();
				lost.add(job.jobId());
				asOperator(() -> this.jdbc.update(
						"update workhorse.job_run set fence = fence + 1, lease_until = lease_until + interval '1 hour' where job_id = ?",
						job.jobId()));
				Polling.await("the loss").until(job::isLeaseLost);
				items.forEach((item) -> item.succeed(items.size()));
			}
		};
		EnqueueRequest request = new EnqueueRequest("annotation.batch", "item", OPTIONS.maxAttempts(1));
		List<EnqueueResult> jobs = this.node.queue().enqueueAll(List.of(request, request));
		Polling.await("the batch").until(() -> !lost.isEmpty());
		UUID other = jobs.get((lost.contains(jobs.get(0).jobId())) ? 1 : 0).jobId();
		assertThat(awaitEnd(other)).isEqualTo(JobState.SUCCEEDED);
		assertThat(debits()).isOne();
	}

	@ParameterizedTest
	@ValueSource(strings = { "plain", "undeclared", "attribute" })
	void handlerThatCatchesTheExceptionOfAStepKeepsTheRowOfItsService(String type) {
		assertThat(run(type, (job) -> assertThatException().isThrownBy(() -> this.undeclared.serve((inner) -> {
			debit();
			transferInEffect(inner);
		}, job)))).isEqualTo(JobState.SUCCEEDED);
		assertThat(debits()).isOne();
	}

	@ParameterizedTest
	@ValueSource(strings = { "plain", "annotation", "attribute" })
	void cancellationThatTheHandlerHasNotSeenKeepsTheRowOfAService(String type) {
		assertThat(run(type, (job) -> assertThatIOException().isThrownBy(() -> this.service.serve((inner) -> {
			debit();
			cancel(job);
			this.service.serve((nested) -> transfer(), job);
		}, job)))).isEqualTo(JobState.SUCCEEDED);
		assertThat(debits()).isOne();
	}

	@Test
	void serviceThatBeginsAfterTheHandlerHasSeenACancellationRollsBack() {
		assertThat(run("plain", (job) -> {
			cancel(job);
			assertThat(job.isCancelled()).isTrue();
			this.service.serve((inner) -> {
				debit();
				transfer();
			}, job);
		})).isEqualTo(JobState.CANCELLED);
		assertThat(debits()).isZero();
	}

	@Test
	void serviceThatGivesUpForACancellationRollsBack() {
		assertThat(run("service", (job) -> {
			debit();
			cancel(job);
			if (job.isCancelled()) {
				throw new IOException("Gave up");
			}
		})).isEqualTo(JobState.CANCELLED);
		assertThat(debits()).isZero();
	}

	@Test
	void serviceThatBeginsAfterAnInterruptRollsBack() {
		assertThat(run("plain", (job) -> {
			asOperator(() -> this.node.jobs().cancelAndInterrupt(job.jobId(), AUDIT));
			assertThatException().isThrownBy(new CountDownLatch(1)::await);
			this.service.serve((inner) -> {
				debit();
				throw new InterruptedException();
			}, job);
		})).isEqualTo(JobState.CANCELLED);
		assertThat(debits()).isZero();
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, 1, 2 })
	void batchRollsBackHoweverManyOfItsJobsAreCancelled(int cancelled) {
		AtomicInteger size = new AtomicInteger();
		this.scripts.batch = (items) -> {
			size.set(items.size());
			debit();
			items.subList(0, cancelled).forEach((item) -> cancel(item.context()));
			throw new IOException("Failed");
		};
		EnqueueRequest request = new EnqueueRequest("annotation.batch", "item", OPTIONS.maxAttempts(1));
		this.node.queue().enqueueAll(List.of(request, request)).forEach((result) -> awaitEnd(result.jobId()));
		assertThat(size).hasValue(2);
		assertThat(debits()).isZero();
	}

	@Test
	void stopRollsBackThroughAnInterceptorThatIsNoBean(@Autowired TransactionManager manager,
			@Autowired TransactionAttributeSource source) {
		ProxyFactory factory = new ProxyFactory(new Undeclared());
		factory.addAdvice(new TransactionInterceptor(manager, source));
		Undeclared proxy = (Undeclared) factory.getProxy();
		assertThat(run("plain", (job) -> proxy.serve((inner) -> {
			debit();
			asOperator(() -> this.node.jobs().cancelAndInterrupt(job.jobId(), AUDIT));
			new CountDownLatch(1).await();
		}, job))).isEqualTo(JobState.CANCELLED);
		assertThat(debits()).isZero();
	}

	@ParameterizedTest
	@CsvSource({ "undeclared.fallback, FAILED, 0", "undeclared.fallback.keeping, SUCCEEDED, 1" })
	void fallbackAroundTheTransactionFailsTheJobUntilARuleNamesTheException(String type, JobState state, int debits) {
		assertThat(run(type, (job) -> {
			debit();
			transferInEffect(job);
		})).isEqualTo(state);
		assertThat(debits()).isEqualTo(debits);
		assertThat(this.transfers).hasValue(1);
		if (state == JobState.FAILED) {
			Polling.await("the cure").until(() -> this.output.getAll().contains("name it in noRollbackFor"));
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "attribute.retried", "attribute.fallback" })
	void neitherRetryNorFallbackCommitsAFailedCallInTheJobsTransaction(String type) {
		List<Integer> attempts = new CopyOnWriteArrayList<>();
		assertThat(run(type, (job) -> {
			attempts.add(job.attempt());
			debit();
			transfer();
		})).isEqualTo(JobState.SUCCEEDED);
		assertThat(attempts).containsExactly(1, 2, 3);
		assertThat(debits()).isOne();
	}

	private void cancel(JobContext job) {
		asOperator(() -> this.node.jobs().cancel(job.jobId(), AUDIT));
		// asking the job would count as having seen the cancellation
		Polling.await("the cancellation").until(() -> this.output.getAll().contains("Cancellation requested: " + job));
	}

	// on another thread, so that it does not join the handler's transaction
	private void asOperator(Runnable action) {
		CompletableFuture.runAsync(() -> {
			action.run();
			Timers.heartbeat(this.node);
		}).join();
	}

	private void transferInEffect(JobContext job) {
		job.effect("transfer", Integer.class, this::transfer);
	}

	private int transfer() throws IOException {
		if (this.transfers.incrementAndGet() < 3) {
			throw new IOException("The bank is down");
		}
		return this.transfers.get();
	}

	private void debit() {
		this.jdbc.update("insert into entry values (gen_random_uuid())");
	}

	private int debits() {
		return this.jdbc.queryForObject("select count(*) from entry", Integer.class);
	}

	private JobState run(String type, Script script) {
		this.scripts.byName.put("script", script);
		return awaitEnd(this.node.queue().enqueue(type, "script", OPTIONS));
	}

	private JobState awaitEnd(UUID job) {
		return Polling.await("the end of the job")
			.until(() -> this.node.jobs().find(job).orElseThrow().state(), JobState::isFinished);
	}

	@EnableAspectJAutoProxy
	@EnableResilientMethods
	@Aspect
	@Order(1)
	static class Fallback {

		@Around("execution(* handleWithFallback*(..))")
		Object answer(ProceedingJoinPoint call) throws Throwable {
			try {
				return call.proceed();
			}
			catch (IOException ex) {
				return "later";
			}
		}

	}

	/** Runs inside the transaction, and throws another checked exception. */
	@Aspect
	static class Translator {

		@Around("execution(* handleWithTranslation(..))")
		Object translate(ProceedingJoinPoint call) throws Throwable {
			assertThat(TransactionSynchronizationManager.isActualTransactionActive()).isTrue();
			try {
				return call.proceed();
			}
			catch (IOException ex) {
				throw new TimeoutException(ex.getMessage());
			}
		}

	}

	/** Like Spring's aspect for AspectJ, it has a source that is not a bean. */
	static class WovenAspect extends TransactionAspectSupport {

		WovenAspect(TransactionManager manager) {
			setTransactionManager(manager);
			NameMatchTransactionAttributeSource source = new NameMatchTransactionAttributeSource();
			Properties rules = new Properties();
			rules.setProperty("handle", "PROPAGATION_REQUIRED");
			rules.setProperty("keep", "PROPAGATION_REQUIRED,+IOException");
			source.setProperties(rules);
			setTransactionAttributeSource(source);
		}

		void around(Class<?> type, String name, Script body, JobContext job) throws Throwable {
			invokeWithinTransaction(ClassUtils.getMethod(type, name, String.class, JobContext.class), type, () -> {
				body.run(job);
				return null;
			});
		}

	}

	/** Has no proxy. Its methods call the aspect, as they do after weaving. */
	public static final class Woven {

		private final WovenAspect aspect;

		private final Scripts scripts;

		Woven(WovenAspect aspect, Scripts scripts) {
			this.aspect = aspect;
			this.scripts = scripts;
		}

		@JobHandler("woven")
		public void handle(String name, JobContext job) throws Throwable {
			this.aspect.around(getClass(), "handle", this.scripts.byName.get(name), job);
		}

		@JobHandler("woven.keeping")
		public void keep(String name, JobContext job) throws Throwable {
			this.aspect.around(getClass(), "keep", this.scripts.byName.get(name), job);
		}

	}

	public static class WovenInProxy {

		@Autowired
		private WovenAspect aspect;

		@Autowired
		private Scripts scripts;

		@Retryable(delay = 1)
		@JobHandler("woven.proxied")
		public void handle(String name, JobContext job) throws Throwable {
			this.aspect.around(getClass(), "handle", this.scripts.byName.get(name), job);
		}

	}

	record Announced(String script) {
	}

	record Namesake(Scripts scripts) {

		@JobHandler("namesake")
		void handle(String name, JobContext job) throws Exception {
			this.scripts.run(name, job);
		}

	}

	/** Its transactional methods declare no exception, as in Kotlin. */
	static class Undeclared {

		@Autowired
		private Scripts scripts;

		@JobHandler("plain")
		void plain(String name, JobContext job) throws Exception {
			this.scripts.run(name, job);
		}

		@Transactional
		@JobHandler("undeclared")
		void handle(String name, JobContext job) {
			serve(this.scripts.byName.get(name), job);
		}

		@Transactional
		@JobHandler("undeclared.fallback")
		String handleWithFallback(String name, JobContext job) {
			handle(name, job);
			return "now";
		}

		@Transactional(noRollbackFor = IOException.class)
		@JobHandler("undeclared.fallback.keeping")
		String handleWithFallbackAndRule(String name, JobContext job) {
			return handleWithFallback(name, job);
		}

		@Transactional
		@JobHandler("undeclared.translated")
		void handleWithTranslation(String name, JobContext job) throws TimeoutException {
			handle(name, job);
		}

		@jakarta.transaction.Transactional
		@JobHandler("undeclared.jakarta")
		void handleWithJakarta(String name, JobContext job) {
			handle(name, job);
		}

		@Retryable(delay = 1)
		@Transactional
		@JobHandler("undeclared.retried")
		void handleWithRetries(String name, JobContext job) {
			handle(name, job);
		}

		@Retryable(delay = 1)
		@JobHandler(value = "attribute.retried", transactional = true)
		void handleWithRetriesInJobTransaction(String name, JobContext job) {
			handle(name, job);
		}

		@JobHandler(value = "attribute.fallback", transactional = true)
		String handleWithFallbackInJobTransaction(String name, JobContext job) {
			return handleWithFallback(name, job);
		}

		@Transactional(noRollbackFor = Exception.class)
		@JobHandler("undeclared.keeping")
		void keep(String name, JobContext job) {
			handle(name, job);
		}

		@Transactional
		@JobHandler(value = "undeclared.batch", batch = 10)
		void handleAll(List<JobItem<String>> items) {
			items.forEach((item) -> handle(item.payload(), item.context()));
		}

		@Transactional
		@DurableEventListener(id = "undeclared.listener", maxAttempts = 1)
		void listen(Announced event, JobContext job) {
			handle(event.script(), job);
		}

		@JobHandler("doomed")
		void fail(String name) {
			throw new PermanentFailureException("Failed");
		}

		@Transactional
		@JobFailureHandler(value = "doomed", maxAttempts = 1)
		void failed(String name, JobContext job) {
			handle(name, job);
		}

		@Transactional
		void serve(Script script, JobContext job) {
			try {
				script.run(job);
			}
			catch (Exception ex) {
				throw ExceptionUtils.throwAsUncheckedException(ex);
			}
		}

	}

}
