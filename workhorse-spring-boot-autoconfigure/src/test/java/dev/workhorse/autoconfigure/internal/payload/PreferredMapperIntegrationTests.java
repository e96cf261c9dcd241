package dev.workhorse.autoconfigure.internal.payload;

import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;

import dev.workhorse.EnqueueIdempotencyConflictException;
import dev.workhorse.JobKey;
import dev.workhorse.JobType;
import dev.workhorse.Queue;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.Jobs;
import dev.workhorse.payload.Jackson2PayloadCodec;
import dev.workhorse.payload.PayloadCodec;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests an application on Spring Boot 4 that keeps Jackson 2, beside nodes that have only
 * one of the mappers.
 */
@Tag(Kind.COMPATIBILITY)
class PreferredMapperIntegrationTests {

	private static final Ship ORDER = new Ship(7, "Main Street 1", Date.from(Instant.EPOCH));

	private static final String PREFERENCE = "spring.http.converters.preferred-json-mapper=jackson2";

	@AutoClose
	private final TestDatabase database = TestJobStore.migratedDatabase();

	@ParameterizedTest
	@ValueSource(ints = { 2, 3 })
	void nodeStartsOnceAMapperIsChosenAndRunsTheJobsOfBoth(int jackson) {
		UUID[] waiting = new UUID[2];
		only(5 - jackson).run((context) -> waiting[0] = context.getBean(Queue.class).enqueue(order(6)));
		only(jackson).run((context) -> waiting[1] = context.getBean(Queue.class).enqueue(ORDER));
		upgraded().run((context) -> assertThat(context).getFailure()
			.rootCause()
			.hasMessageContaining("workhorse.payload.mapper"));
		upgraded().withPropertyValues("workhorse.payload.mapper=jackson" + jackson).run((context) -> {
			assertThat(waiting).allSatisfy((job) -> TestJobStore.awaitState(context, job, JobState.SUCCEEDED));
			assertThat(context.getBean(Shipping.class).shipped).containsExactlyInAnyOrder(order(6), ORDER);
			Queue queue = context.getBean(Queue.class);
			assertThat(queue.enqueue(order(6))).isEqualTo(waiting[0]);
			assertThat(queue.enqueue(ORDER)).isEqualTo(waiting[1]);
			assertThatExceptionOfType(EnqueueIdempotencyConflictException.class)
				.isThrownBy(() -> queue.enqueue(new Ship(7, "Main Street 2", ORDER.orderedAt())));
			assertThat(context.getBean(Jobs.class).find(queue.enqueue(order(8))).orElseThrow().payload())
				.contains((jackson == 2) ? "\"order_id\"" : "\"orderId\"");
		});
	}

	@Test
	void propertyOverridesTheStoredJobs() {
		only(3).run((context) -> context.getBean(Queue.class).enqueue(ORDER));
		upgraded().withPropertyValues("workhorse.payload.mapper=jackson2")
			.run((context) -> assertThat(context.getBean(PayloadCodec.class).write(ORDER)).contains("order_id"));
	}

	@ParameterizedTest
	@ValueSource(ints = { 2, 3 })
	void nodeWithOneMapperNeedsNoChoice(int jackson) {
		only(jackson).withPropertyValues(PREFERENCE)
			.run((context) -> assertThat(context.getBean(PayloadCodec.class).write(ORDER))
				.contains((jackson == 2) ? "order_id" : "orderId"));
	}

	@Test
	void nodeWithItsOwnCodecNeedsNoChoice() {
		upgraded().withBean(PayloadCodec.class, Jackson2PayloadCodec::new)
			.run((context) -> assertThat(context).hasNotFailed());
	}

	private static Ship order(long id) {
		return new Ship(id, ORDER.streetAddress(), ORDER.orderedAt());
	}

	private ApplicationContextRunner only(int jackson) {
		return application((jackson == 2) ? BootMappers.JACKSON2 : BootMappers.JACKSON3)
			.withPropertyValues("workhorse.worker.enabled=false");
	}

	private ApplicationContextRunner upgraded() {
		return application(BootMappers.JACKSON2, BootMappers.JACKSON3).withBean(Shipping.class)
			.withPropertyValues(PREFERENCE);
	}

	private ApplicationContextRunner application(Class<?>... mappers) {
		return TestJobStore.application(this.database)
			.withConfiguration(AutoConfigurations.of(mappers))
			.withPropertyValues("spring.jackson2.property-naming-strategy=SNAKE_CASE",
					"spring.jackson2.date-format=dd.MM.yyyy HH:mm");
	}

	@JobType("order.ship")
	record Ship(@JobKey long orderId, String streetAddress, Date orderedAt) {
	}

	static class Shipping {

		private final List<Ship> shipped = new CopyOnWriteArrayList<>();

		@JobHandler
		void ship(Ship order) {
			this.shipped.add(order);
		}

	}

}
