package dev.workhorse.autoconfigure.internal.payload;

import java.time.Month;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.Queue;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.conductor.Conductor;
import dev.workhorse.handler.EventMatch;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.operations.JobState;
import dev.workhorse.payload.Jackson2PayloadCodec;
import dev.workhorse.payload.PayloadCodec;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

/**
 * Tests requests of an application whose mapper omits values.
 */
@Tag(Kind.DOCS)
class MapperSettingsIntegrationTests {

	private static final Push PUSH = new Push(List.of());

	private static final ZonedDateTime START = ZonedDateTime.parse("2027-03-01T09:00:00+01:00[Europe/Berlin]");

	@AutoClose
	private final TestDatabase database = TestJobStore.migratedDatabase();

	private final Handler handler = new Handler();

	@ParameterizedTest
	@ValueSource(ints = { 2, 3 })
	void handlerGetsAnEmptyListAndTheRepeatIsAnswered(int jackson) {
		application(jackson).run((context) -> assertThat(deliver(context)).isEqualTo(deliver(context)));
		assertThat(this.handler.received).containsExactly(PUSH);
	}

	@ParameterizedTest
	@ValueSource(ints = { 2, 3 })
	void fingerprintIsThatOfTheMappersForm(int jackson) {
		application(jackson).run((context) -> {
			UUID stored = context.getBean(Queue.class)
				.enqueue("push", Map.of(), EnqueueOptions.idempotencyKey("delivery-1"));
			assertThat(deliver(context)).isEqualTo(stored);
		});
		assertThat(this.handler.received).containsExactly(new Push(null));
	}

	@ParameterizedTest
	@ValueSource(ints = { 2, 3 })
	void repeatIsAnsweredAfterTheSettingIsRemoved(int jackson) {
		List<UUID> answers = new ArrayList<>();
		application(jackson).run((context) -> answers.add(deliver(context)));
		application(jackson).withBean(PayloadCodec.class, Jackson2PayloadCodec::new)
			.run((context) -> assertThat(answers).containsExactly(deliver(context)));
	}

	@ParameterizedTest
	@ValueSource(ints = { 2, 3 })
	void waitMatchesAValueInWhicheverFormItsEventIsStored(int jackson) {
		application(jackson).withBean(Waiter.class).run((context) -> {
			Conductor conductor = context.getBean(Conductor.class);
			for (String id : List.of("typed", "map", "text")) {
				UUID job = context.getBean(Queue.class).enqueue("wait", id);
				TestJobStore.awaitState(context, job, JobState.WAITING);
				// So many that the search goes on in the index.
				for (int days = 1; days <= 9; days++) {
					conductor.emit("booked", new Booked(id, START.plusDays(days), Month.MARCH));
				}
				conductor.emit("booked", Map.of("id", id));
				conductor.emit("booked", (id.equals("map")) ? Map.of("id", id, "start", START, "month", Month.MARCH)
						: new Booked(id, START, Month.MARCH));
				TestJobStore.awaitState(context, job, JobState.SUCCEEDED);
			}
			assertThat(context.getBean(Waiter.class).received)
				.extracting(Booked::id, (booked) -> booked.start().toInstant())
				.containsExactly(tuple("typed", START.toInstant()), tuple("map", START.toInstant()),
						tuple("text", START.toInstant()));
		});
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

	record Booked(String id, ZonedDateTime start, Month month) {
	}

	static class Waiter {

		private final List<Booked> received = new CopyOnWriteArrayList<>();

		@JobHandler("wait")
		void handle(String id, JobContext job) {
			EventMatch match = EventMatch.of("booked").where("/id", id);
			// The text is what 0.12.0 has stored for the time.
			match = (id.equals("text")) ? match.where("/start", "2027-03-01T09:00:00+01:00")
					: match.where("/start", START).where("/month", Month.MARCH);
			this.received.add(job.awaitEvent("booking", match, Booked.class));
		}

	}

	static class Handler {

		private final List<Push> received = new CopyOnWriteArrayList<>();

		@JobHandler("push")
		void handle(Push push) {
			this.received.add(push);
		}

	}

}
