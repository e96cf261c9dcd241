package dev.workhorse.autoconfigure.internal.handler;

import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;

import dev.workhorse.Queue;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.operations.JobState;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.TestDatabase;
import org.aopalliance.aop.Advice;
import org.aopalliance.intercept.MethodInterceptor;
import org.aspectj.lang.ProceedingJoinPoint;
import org.aspectj.lang.annotation.Around;
import org.aspectj.lang.annotation.Aspect;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.aop.Advisor;
import org.springframework.aop.AfterReturningAdvice;
import org.springframework.aop.ThrowsAdvice;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.aop.support.annotation.AnnotationMatchingPointcut;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.resilience.annotation.ConcurrencyLimitBeanPostProcessor;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.interceptor.MatchAlwaysTransactionAttributeSource;
import org.springframework.transaction.interceptor.TransactionInterceptor;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Each advice records "done" after its call, so a hidden wait records it twice.
 */
@Tag(Kind.EXHAUSTIVE)
class HiddenWaitsIntegrationTests {

	private static final String SETTING = "workhorse.advice.hide-waits-from=";

	private static final String HERE = HiddenWaitsIntegrationTests.class.getName();

	private static final String HANDLER = "execution(* *..Sleeper.sleep(..))";

	@AutoClose
	private static final TestDatabase database = TestJobStore.migratedDatabase();

	private static final List<String> seen = new CopyOnWriteArrayList<>();

	@ParameterizedTest
	@CsvSource({ "Acts, work done", "IsLambda, work done", "Counts, threw work done", "ActsOrCounts, threw work done",
			"OnlyCounts, work" })
	void adviceThatIsNotNamedActsOnlyAfterTheWork(String advice, String expected) throws ClassNotFoundException {
		assertThat(run(Class.forName(HERE + "$" + advice))).isEqualTo(expected);
	}

	@Test
	void adviceThatIsNamedCountsNoWait() {
		assertThat(run(Counts.class, SETTING + Counts.class.getName())).isEqualTo("done work done");
	}

	@Test
	void librariesStayNamedBesideTheApplicationsAdvice() {
		Advice library = new ConcurrencyLimitBeanPostProcessor() {

			Advice advice() {
				return this.advisor.getAdvice();
			}

		}.advice();
		assertThat(new HiddenWaits(new AdviceProperties(null)).hidesWaitsFrom(library)).isTrue();
		assertThat(new HiddenWaits(new AdviceProperties(List.of("com.example"))).hidesWaitsFrom(library)).isTrue();
		assertThat(new HiddenWaits(new AdviceProperties(List.of("none"))).hidesWaitsFrom(library)).isFalse();
	}

	@ParameterizedTest
	@ValueSource(strings = { "none", "" })
	void settingCanHideWaitsFromNoAdvice(String value) {
		assertThat(run(Counts.class, SETTING + value)).isEqualTo("threw work done");
		assertThat(run(OnlyCounts.class, SETTING + value)).isEqualTo("threw work");
	}

	@ParameterizedTest
	@ValueSource(strings = { "dev.workhorse", "HERE$Acts", "HERE.Acts", "HERE.Acts.around" })
	void settingNamesAPackageClassOrMethod(String name) {
		assertThat(run(Acts.class, SETTING + name.replace("HERE", HERE))).isEqualTo("done work done");
	}

	@Test
	void settingNamesALambdaByItsClass() {
		assertThat(run(IsLambda.class, SETTING + IsLambda.class.getName())).isEqualTo("done work done");
	}

	@Test
	void nodeWithoutTheNamedAdviceStarts() {
		application(Counts.class).withPropertyValues(SETTING + HERE + ".Count")
			.run((context) -> assertThat(context).hasNotFailed());
	}

	@Test
	void waitAlwaysCommits() {
		assertThat(run(OwnRollbackRules.class, SETTING + "none")).isEqualTo("commit work commit");
	}

	private static ApplicationContextRunner application(Class<?> advice) {
		return TestJobStore.application(database)
			.withConfiguration(AutoConfigurations.of(AopAutoConfiguration.class))
			.withUserConfiguration(Sleeper.class, advice);
	}

	private static String run(Class<?> advice, String... properties) {
		seen.clear();
		application(advice).withPropertyValues(properties).run((context) -> {
			UUID job = context.getBean(Queue.class).enqueue("sleep", null);
			assertThat(TestJobStore.awaitFinished(context, job).state()).isEqualTo(JobState.SUCCEEDED);
		});
		return String.join(" ", seen);
	}

	private static Object done(Object result) {
		seen.add("done");
		return result;
	}

	private static Advisor advisor(Advice advice) {
		return new DefaultPointcutAdvisor(AnnotationMatchingPointcut.forMethodAnnotation(JobHandler.class), advice);
	}

	static class Sleeper {

		@JobHandler("sleep")
		void sleep(JobContext job) {
			job.sleep("nap", Duration.ofMillis(1));
			seen.add("work");
		}

	}

	@Aspect
	static class Acts {

		@Around(HANDLER)
		Object around(ProceedingJoinPoint call) throws Throwable {
			return done(call.proceed());
		}

	}

	@Aspect
	static class Counts {

		@Around(HANDLER)
		Object around(ProceedingJoinPoint call) throws Throwable {
			try {
				return done(call.proceed());
			}
			catch (Throwable ex) {
				seen.add("threw");
				throw ex;
			}
		}

	}

	static class IsLambda {

		@Bean
		static Advisor recording() {
			return advisor((MethodInterceptor) (call) -> done(call.proceed()));
		}

	}

	public static class FailureCounter implements ThrowsAdvice {

		public void afterThrowing(Throwable ex) {
			seen.add("threw");
		}

	}

	public static class OutcomeCounter extends FailureCounter implements AfterReturningAdvice {

		@Override
		public void afterReturning(Object result, Method method, Object[] arguments, Object target) {
			done(result);
		}

	}

	static class OnlyCounts {

		@Bean
		static Advisor counting() {
			return advisor(new FailureCounter());
		}

	}

	static class ActsOrCounts {

		@Bean
		static Advisor counting() {
			return advisor(new OutcomeCounter());
		}

	}

	static class OwnRollbackRules {

		@Bean
		static Advisor transactions() {
			JdbcTransactionManager manager = new JdbcTransactionManager(database.dataSource());
			manager.addListener(new TransactionExecutionListener() {

				@Override
				public void beforeCommit(TransactionExecution transaction) {
					seen.add("commit");
				}

			});
			return advisor(new TransactionInterceptor((TransactionManager) manager,
					new MatchAlwaysTransactionAttributeSource()));
		}

	}

}
