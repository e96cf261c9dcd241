package dev.workhorse.autoconfigure.internal.handler;

import dev.workhorse.Queue;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.autoconfigure.internal.startup.StartupException;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.handler.PermanentFailureException;
import dev.workhorse.operations.JobDetails;
import dev.workhorse.operations.JobState;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.validation.Validator;
import org.springframework.validation.annotation.Validated;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Handlers that want their payload to be validated.
 */
class PayloadValidationIntegrationTests {

	@AutoClose
	private static final TestDatabase database = TestJobStore.migratedDatabase();

	@Test
	void invalidPayloadFailsItsJobAtOnceAndSaysWhy() {
		TestJobStore.application(database).withUserConfiguration(Handlers.class, Validators.class).run((context) -> {
			assertThat(run(context, new Item("tea", 3)).state()).isEqualTo(JobState.SUCCEEDED);
			JobDetails invalid = run(context, new Item("tea", -1));
			assertThat(invalid).returns(JobState.FAILED, JobDetails::state).returns(1, JobDetails::attempt);
			assertThat(invalid.errors()).singleElement()
				.returns(PermanentFailureException.class.getName(), JobDetails.AttemptError::type)
				.returns("The payload is not valid: amount must be positive", JobDetails.AttemptError::message);
		});
	}

	@Test
	void startFailsWithoutAValidator() {
		TestJobStore.application(database)
			.withUserConfiguration(Handlers.class)
			.run((context) -> assertThat(context).getFailure()
				.isInstanceOf(StartupException.class)
				.message()
				.contains("Handlers.handle(Item)", "no single Validator bean", "spring-boot-starter-validation"));
	}

	private static JobDetails run(BeanFactory context, Item payload) {
		return TestJobStore.awaitFinished(context, context.getBean(Queue.class).enqueue("validated", payload));
	}

	record Item(String name, int amount) {

	}

	@Configuration(proxyBeanMethods = false)
	static class Handlers {

		@JobHandler("validated")
		void handle(@Validated Item item) {
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class Validators {

		@Bean
		Validator itemValidator() {
			return Validator.forInstanceOf(Item.class, (item, errors) -> {
				if (item.amount() < 0) {
					errors.rejectValue("amount", "positive", "must be positive");
				}
			});
		}

	}

}
