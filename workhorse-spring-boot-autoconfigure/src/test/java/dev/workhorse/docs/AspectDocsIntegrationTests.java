package dev.workhorse.docs;

import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.atomic.LongAdder;

import dev.workhorse.Queue;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.operations.JobState;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.TestDatabase;
import org.aspectj.lang.ProceedingJoinPoint;
import org.aspectj.lang.annotation.Around;
import org.aspectj.lang.annotation.Aspect;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the aspect and the setting of {@code docs/reference/steps.md}.
 */
@Tag(Kind.DOCS)
class AspectDocsIntegrationTests {

	private static final String PROPERTY = "workhorse.advice.hide-waits-from=";

	@AutoClose
	private static final TestDatabase database = TestJobStore.migratedDatabase();

	@Test
	void aspectCountsAWaitAsAFailureUnlessTheSettingNamesIt() {
		String setting = Book.read(Book.root().resolve("docs/reference/steps.md"))
			.lines()
			.filter((line) -> line.startsWith(PROPERTY))
			.findFirst()
			.orElseThrow();
		assertFailuresOfAJobThatSleeps("workhorse.enabled=true", 1);
		assertFailuresOfAJobThatSleeps(setting.replace("com.example", getClass().getName()), 0);
	}

	private static void assertFailuresOfAJobThatSleeps(String setting, long expected) {
		TestJobStore.application(database)
			.withConfiguration(AutoConfigurations.of(AopAutoConfiguration.class))
			.withUserConfiguration(Sleeper.class, Metrics.class)
			.withPropertyValues(setting)
			.run((context) -> {
				UUID job = context.getBean(Queue.class).enqueue("sleep", null);
				assertThat(TestJobStore.awaitFinished(context, job).state()).isEqualTo(JobState.SUCCEEDED);
				assertThat(context.getBean(Metrics.class).failures).hasValue(expected);
			});
	}

	static class Sleeper {

		@JobHandler("sleep")
		void sleep(JobContext job) {
			job.sleep("nap", Duration.ofMillis(1));
		}

	}

	@Aspect
	static class Metrics {

		final LongAdder failures = new LongAdder();

		// tag::aspect[]
		@Around("@annotation(dev.workhorse.handler.JobHandler)")
		Object countFailures(ProceedingJoinPoint call) throws Throwable {
			try {
				return call.proceed();
			}
			catch (Throwable ex) {
				this.failures.increment();
				throw ex;
			}
		}
		// end::aspect[]

	}

}
