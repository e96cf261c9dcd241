package dev.workhorse.autoconfigure.internal.handler;

import java.io.Closeable;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.autoconfigure.WorkhorseAutoConfiguration;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.handler.SuspendExecution;
import dev.workhorse.operations.JobDetails;
import dev.workhorse.operations.JobState;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.TestDatabase;
import org.aspectj.lang.ProceedingJoinPoint;
import org.aspectj.lang.annotation.AfterReturning;
import org.aspectj.lang.annotation.AfterThrowing;
import org.aspectj.lang.annotation.Around;
import org.aspectj.lang.annotation.Aspect;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.ThrowingSupplier;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.MDC;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Advice that is named sees a wait as a return. Other advice that acts after a return
 * waits for the end of the job.
 */
@SpringJUnitConfig
@DirtiesContext
@Tag(Kind.EXHAUSTIVE)
class AdviceAtWaitsIntegrationTests {

	@AutoClose
	private static final TestDatabase database = TestJobStore.migratedDatabase();

	private static final List<String> seen = new CopyOnWriteArrayList<>();

	@Autowired
	private Workhorse node;

	@DynamicPropertySource
	static void connect(DynamicPropertyRegistry properties) {
		properties.add("spring.datasource.url", database::jdbcUrl);
		properties.add("workhorse.advice.hide-waits-from", () -> String.join(",", Counting.class.getName(),
				Delegating.class.getName(), Decorating.class.getName(), Misled.class.getName()));
	}

	@BeforeEach
	void forget() {
		seen.clear();
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			counted   | success, finished, success
			delegated | success, finished, success
			decorated | success, finished, success
			declared  | finished, returned
			once      | finished, done
			aware     | wait, finished, success
			""")
	void adviceSees(String type, String expected) {
		assertThat(run(type).state()).isEqualTo(JobState.SUCCEEDED);
		assertThat(String.join(", ", seen)).isEqualTo(expected);
	}

	@Test
	void adviceThatTookAWaitForTheResultCannotEndTheJob() {
		JobDetails job = run("misled");
		assertThat(job.state()).isEqualTo(JobState.FAILED);
		assertThat(job.errors().get(0).message()).contains(Misled.class.getName(), "rethrow SuspendExecution");
	}

	@Test
	void adviceMayStillSkipAJobThatHasNotBegun() {
		Misled.done.add("skipped");
		assertThat(run("misled", "skipped").state()).isEqualTo(JobState.SUCCEEDED);
		assertThat(seen).isEmpty();
	}

	private JobDetails run(String type) {
		return run(type, type);
	}

	private JobDetails run(String type, String payload) {
		UUID job = this.node.queue().enqueue(type, payload, EnqueueOptions.defaults().maxAttempts(1));
		Polling.await("the end of " + type).until(() -> this.node.jobs().find(job).orElseThrow().state().isFinished());
		return this.node.jobs().find(job).orElseThrow();
	}

	@Configuration(proxyBeanMethods = false)
	@ImportAutoConfiguration({ AopAutoConfiguration.class, DataSourceAutoConfiguration.class,
			WorkhorseAutoConfiguration.class })
	@Import({ Handlers.class, Counting.class, Delegating.class, Decorating.class, Declaring.class, Once.class,
			Aware.class, Misled.class })
	static class Application {

	}

	static class Handlers {

		@JobHandler("counted")
		void counted(String name, JobContext job) {
			work(job);
		}

		@JobHandler("delegated")
		void delegated(String name, JobContext job) {
			work(job);
		}

		@JobHandler("decorated")
		void decorated(String name, JobContext job) {
			work(job);
		}

		@JobHandler("declared")
		void declared(String name, JobContext job) {
			work(job);
		}

		@JobHandler("once")
		void once(String name, JobContext job) {
			work(job);
		}

		@JobHandler("aware")
		void aware(String name, JobContext job) {
			work(job);
		}

		@JobHandler("misled")
		void misled(String name, JobContext job) {
			work(job);
		}

		private static void work(JobContext job) {
			job.sleep("nap", Duration.ofMillis(1));
			seen.add("finished");
		}

	}

	@Aspect
	static class Counting {

		@Around("execution(* *..Handlers.counted(..))")
		Object count(ProceedingJoinPoint call) throws Throwable {
			try {
				Object result = call.proceed();
				seen.add("success");
				return result;
			}
			catch (Throwable ex) {
				seen.add("failure");
				throw ex;
			}
		}

	}

	/** Like the aspects of libraries, it calls the method itself only if it is off. */
	@Aspect
	static class Delegating {

		@Around("execution(* *..Handlers.delegated(..))")
		Object delegate(ProceedingJoinPoint call) throws Throwable {
			return (call.getArgs().length == 0) ? call.proceed() : new Counting().count(call);
		}

	}

	/** Like a circuit breaker that counts a call only if it ends without an error. */
	@Aspect
	static class Decorating {

		@Around("execution(* *..Handlers.decorated(..))")
		Object decorate(ProceedingJoinPoint call) throws Throwable {
			if (call.getArgs().length == 0) {
				return call.proceed();
			}
			ThrowingSupplier<Object> decorated = call::proceed;
			Object result = decorated.get();
			seen.add("success");
			return result;
		}

	}

	@Aspect
	static class Declaring {

		@AfterReturning("execution(* *..Handlers.declared(..))")
		void returned() {
			seen.add("returned");
		}

		@AfterThrowing("execution(* *..Handlers.declared(..))")
		void threw() {
			seen.add("threw");
		}

	}

	/** Would skip the rest of the job if it saw a wait as a return. */
	@Aspect
	static class Once {

		@Around("execution(* *..Handlers.once(..))")
		Object once(ProceedingJoinPoint call) throws Throwable {
			Closeable scope = MDC.putCloseable("call", nameOf(call));
			try (scope) {
				if (!seen.contains("done")) {
					call.proceed();
					seen.add("done");
				}
				return null;
			}
			catch (RuntimeException ex) {
				seen.add("failure");
				throw ex;
			}
		}

		private static String nameOf(ProceedingJoinPoint call) {
			return "call of " + call;
		}

	}

	@Aspect
	static class Aware {

		@Around("execution(* *..Handlers.aware(..))")
		Object count(ProceedingJoinPoint call) throws Throwable {
			try {
				Object result = call.proceed();
				seen.add("success");
				return result;
			}
			catch (Throwable ex) {
				seen.add((ex instanceof SuspendExecution) ? "wait" : "failure");
				throw ex;
			}
		}

	}

	@Aspect
	static class Misled {

		static final Set<Object> done = ConcurrentHashMap.newKeySet();

		@Around("execution(* *..Handlers.misled(..))")
		Object once(ProceedingJoinPoint call) throws Throwable {
			try {
				return (done.add(call.getArgs()[0])) ? call.proceed() : null;
			}
			catch (Throwable ex) {
				done.remove(call.getArgs()[0]);
				throw ex;
			}
		}

	}

}
