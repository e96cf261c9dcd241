package dev.workhorse.autoconfigure.internal.handler;

import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;

import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.autoconfigure.WorkhorseCustomizer;
import dev.workhorse.autoconfigure.logging.WorkhorseLoggingAutoConfiguration;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.handler.JobItem;
import dev.workhorse.observation.WorkhorseInterceptor;
import dev.workhorse.operations.JobState;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.runtime.WorkhorseBuilder;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.TestDatabase;
import jakarta.validation.Valid;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.MDC;

import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.util.ReflectionUtils;
import org.springframework.validation.Validator;
import org.springframework.validation.annotation.Validated;
import org.springframework.validation.beanvalidation.MethodValidationPostProcessor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;

/**
 * Tests for annotated methods that take a batch.
 */
class BatchHandlerMethodIntegrationTests {

	@AutoClose
	private static final TestDatabase database = TestJobStore.migratedDatabase();

	private final ApplicationContextRunner application = TestJobStore.application(database)
		.withBean(WorkhorseCustomizer.class, () -> WorkhorseBuilder::manual);

	@Test
	void invalidItemFailsAloneAndSharedLoggingContextIsRestored() {
		this.application.withBean(Sums.class)
			.withBean(AttemptsAndBatches.class)
			.withBean(Validator.class, BatchHandlerMethodIntegrationTests::validator)
			.withConfiguration(AutoConfigurations.of(WorkhorseLoggingAutoConfiguration.class))
			.withPropertyValues("workhorse.context.mdc=import", "workhorse.attempt-log.level=info")
			.run((context) -> {
				Workhorse node = context.getBean(Workhorse.class);
				MDC.put("import", "seven");
				UUID invalid = node.queue().enqueue("sum", List.of());
				UUID valid = node.queue().enqueue("sum", List.of(1, 2));
				MDC.remove("import");
				assertThat(node.runNext().orElseThrow().jobId()).isEqualTo(invalid);
				assertThat(node.workflows().await(valid, String.class, Duration.ofMillis(1))).isEqualTo("seven: 3");
				assertThat(node.jobs().find(invalid).orElseThrow().state()).isEqualTo(JobState.FAILED);
			});
	}

	@Test
	void validOnThePayloadOfTheItemsCounts() {
		this.application.withBean(ValidItems.class)
			.withBean(Validator.class, BatchHandlerMethodIntegrationTests::validator)
			.run((context) -> {
				Workhorse node = context.getBean(Workhorse.class);
				List<UUID> jobs = List.of(node.queue().enqueue("check", List.of()),
						node.queue().enqueue("check", List.of(1)));
				node.runNext();
				assertThat(jobs).map((job) -> node.jobs().find(job).orElseThrow().state())
					.containsExactly(JobState.FAILED, JobState.SUCCEEDED);
			});
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void validInsideTheItemsOfAValidatedBeanIsRefusedWithACureThatWorks() {
		ApplicationContextRunner validating = this.application.withBean(MethodValidationPostProcessor.class)
			.withBean(Validator.class, BatchHandlerMethodIntegrationTests::validator);
		validating.withBean(ValidInsideItems.class)
			.run((context) -> assertThat(context).getFailure().hasStackTraceContaining("List<@Valid JobItem<"));
		validating.withBean(ValidBeforeItems.class).run((context) -> {
			Workhorse node = context.getBean(Workhorse.class);
			List<UUID> jobs = List.of(node.queue().enqueue("verify", List.of()),
					node.queue().enqueue("verify", List.of(1)));
			node.runNext();
			assertThat(jobs).map((job) -> node.jobs().find(job).orElseThrow().state())
				.containsExactly(JobState.FAILED, JobState.SUCCEEDED);
		});
	}

	@Test
	void interceptorThatSaysNothingAboutBatchesIsRefused() {
		this.application.withBean(Sums.class)
			.withBean(Validator.class, BatchHandlerMethodIntegrationTests::validator)
			.withBean(OnlyAttempts.class)
			.run((context) -> assertThat(context).getFailure()
				.rootCause()
				.hasMessageContainingAll("[sum]", OnlyAttempts.class.getName(), "override aroundBatch"));
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void interceptorNeedsNothingForBatchesWhereNoneRuns() {
		this.application.withBean(OnlyAttempts.class).run((context) -> assertThat(context).hasNotFailed());
		TestJobStore.application(database)
			.withPropertyValues("workhorse.worker.enabled=false")
			.withBean(Sums.class)
			.withBean(Validator.class, BatchHandlerMethodIntegrationTests::validator)
			.withBean(OnlyAttempts.class)
			.run((context) -> assertThat(context).hasNotFailed());
	}

	@ParameterizedTest
	@CsvSource({ "noSize, sets no 'batch'", "noItems, takes no job items", "tooLarge, 2 to 1",
			"tooSlow, 0 to 60 seconds", "batchLingerAlone, unless the handler takes a batch", "returns, no result" })
	@Tag(Kind.EXHAUSTIVE)
	void mistakeIsExplained(String name, String message) {
		Method method = ReflectionUtils.findMethod(Mistakes.class, name, List.class);
		assertThatRuntimeException().isThrownBy(() -> BatchHandlerMethod.define("type",
				new JobHandlerMethod(new DefaultListableBeanFactory(), "bean", Mistakes.class, method),
				method.getAnnotation(JobHandler.class)))
			.withMessageContaining(message);
	}

	private static Validator validator() {
		return Validator.forInstanceOf(List.class, (list, errors) -> {
			if (list.isEmpty()) {
				errors.reject("is empty");
			}
		});
	}

	static class Sums {

		@JobHandler(value = "sum", batch = 10)
		void sum(@Validated List<JobItem<List<Long>>> items) {
			items.forEach(
					(item) -> item.succeed(MDC.get("import") + ": " + item.payload().stream().reduce(0L, Long::sum)));
		}

	}

	static class ValidItems {

		@JobHandler(value = "check", batch = 10)
		void check(List<JobItem<@Valid List<Long>>> items) {
		}

	}

	@Validated
	static class ValidInsideItems extends ValidItems {

	}

	@Validated
	static class ValidBeforeItems {

		@JobHandler(value = "verify", batch = 10)
		void verify(List<@Valid JobItem<List<Long>>> items) {
		}

	}

	static class OnlyAttempts implements WorkhorseInterceptor {

		@Override
		public <T> T aroundAttempt(JobContext job, Map<String, String> traceContext, Callable<T> proceed) {
			throw new AssertionError("Not for batches");
		}

	}

	static class AttemptsAndBatches extends OnlyAttempts {

		@Override
		public <T> T aroundBatch(List<JobContext> jobs, List<Map<String, String>> traceContexts, Callable<T> proceed)
				throws Exception {
			return proceed.call();
		}

	}

	interface Mistakes {

		@JobHandler
		void noSize(List<JobItem<String>> items);

		@JobHandler(batch = 2)
		void noItems(List<String> items);

		@JobHandler(batch = 1_001)
		void tooLarge(List<JobItem<String>> items);

		@JobHandler(batch = 2, linger = "61s")
		void tooSlow(List<JobItem<String>> items);

		@JobHandler(linger = "1s")
		void batchLingerAlone(List<String> payload);

		@JobHandler(batch = 2)
		List<String> returns(List<JobItem<String>> items);

	}

}
