package dev.workhorse.autoconfigure.internal.payload;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;

import dev.workhorse.EnqueueIdempotencyConflictException;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.Queue;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.internal.json.RoundTripCheck;
import dev.workhorse.operations.JobState;
import dev.workhorse.payload.Jackson2PayloadCodec;
import dev.workhorse.payload.PayloadCodec;
import dev.workhorse.testsupport.DatabaseClock;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Follows the advice of the warning for a mapper that omits values.
 */
@Tag(Kind.DOCS)
@ExtendWith(OutputCaptureExtension.class)
class MapperSettingsIntegrationTests {

	private static final String WARNING = "loses the exact value of [Push.commits]";

	private static final Push PUSH = new Push(List.of());

	@AutoClose
	private final TestDatabase database = TestJobStore.migratedDatabase();

	private final Handler handler = new Handler();

	@ParameterizedTest
	@ValueSource(ints = { 2, 3 })
	void codecBeanKeepsTheValuesAndHasNoConflictsOnceTheKeysHaveExpired(int jackson, CapturedOutput output) {
		DatabaseClock clock = DatabaseClock.install(this.database.dataSource());
		application(jackson).run((context) -> assertThat(deliver(context)).isEqualTo(deliver(context)));
		assertThat(this.handler.received).containsExactly(new Push(null));

		application(jackson).withBean(PayloadCodec.class, Jackson2PayloadCodec::new).run((context) -> {
			assertThatExceptionOfType(EnqueueIdempotencyConflictException.class).isThrownBy(() -> deliver(context));
			clock.advance(Duration.ofHours(25));
			assertThat(deliver(context)).isEqualTo(deliver(context));
		});
		assertThat(this.handler.received).containsExactly(new Push(null), PUSH);
		assertThat(output).containsOnlyOnce(" loses ").contains(WARNING);
	}

	@Test
	void loggerThatTheWarningNamesAcceptsIt(CapturedOutput output) {
		String logger = "dev.workhorse.setup.payload-loss";
		PayloadCodec codec = BootMappers.codec(BootMappers.THREE,
				"spring.jackson.default-property-inclusion=non_empty");
		new RoundTripCheck(codec).warnOnce(PUSH);
		LoggingSystem logging = LoggingSystem.get(getClass().getClassLoader());
		logging.setLogLevel(logger, LogLevel.ERROR);
		try {
			new RoundTripCheck(codec).warnOnce(PUSH);
		}
		finally {
			logging.setLogLevel(logger, null);
		}
		assertThat(output).containsOnlyOnce("set logging.level." + logger + "=error");
	}

	private ApplicationContextRunner application(int jackson) {
		return TestJobStore.application(this.database)
			.withConfiguration(AutoConfigurations.of((jackson == 2) ? BootMappers.JACKSON2 : BootMappers.JACKSON3))
			.withPropertyValues("spring.jackson.default-property-inclusion=non_empty",
					"spring.jackson2.default-property-inclusion=non_empty")
			.withBean(Handler.class, () -> this.handler);
	}

	private static UUID deliver(ApplicationContext context) {
		UUID job = context.getBean(Queue.class).enqueue("push", PUSH, EnqueueOptions.idempotencyKey("delivery-1"));
		TestJobStore.awaitState(context, job, JobState.SUCCEEDED);
		return job;
	}

	record Push(List<String> commits) {
	}

	static class Handler {

		private final List<Push> received = new CopyOnWriteArrayList<>();

		@JobHandler("push")
		void handle(Push push) {
			this.received.add(push);
		}

	}

}
