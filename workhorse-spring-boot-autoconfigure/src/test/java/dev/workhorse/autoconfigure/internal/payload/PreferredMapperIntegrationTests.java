package dev.workhorse.autoconfigure.internal.payload;

import java.time.Instant;
import java.time.Month;
import java.util.Date;
import java.util.List;
import java.util.Map;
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
import dev.workhorse.payload.PayloadCodec;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests an application on Spring Boot 4 that keeps Jackson 2, beside nodes that have only
 * one of the mappers.
 */
@Tag(Kind.COMPATIBILITY)
@ExtendWith(OutputCaptureExtension.class)
class PreferredMapperIntegrationTests {

	private static final Ship ORDER = new Ship(7, "Main Street 1", Date.from(Instant.EPOCH));

	private static final String SAME_NAMES = "spring.jackson2.property-naming-strategy=LOWER_CAMEL_CASE";

	@AutoClose
	private final TestDatabase database = TestJobStore.migratedDatabase();

	@ParameterizedTest
	@ValueSource(ints = { 2, 3 })
	void nodeContinuesWithTheMapperThatWroteTheLatestJob(int jackson, CapturedOutput output) {
		UUID[] waiting = new UUID[2];
		only(5 - jackson).run((context) -> waiting[0] = context.getBean(Queue.class).enqueue(order(6)));
		only(jackson).run((context) -> waiting[1] = context.getBean(Queue.class).enqueue(ORDER));
		upgraded().run((context) -> {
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
		assertThat(warnings(output)).hasSize((jackson == 2) ? 1 : 0)
			.allMatch((line) -> line.contains("Set workhorse.payload.mapper=jackson2"));
	}

	@Test
	void withoutJobsJackson3StaysAndTheStartNamesTheProperty(CapturedOutput output) {
		upgraded().run((context) -> assertThat(context.getBean(PayloadCodec.class).write(ORDER)).contains("orderId"));
		assertThat(warnings(output)).singleElement().asString().contains("workhorse.payload.mapper=jackson2");
	}

	@Test
	void valueThatLooksLikeJackson2DoesNotChangeTheWriter() {
		only(3).run((context) -> context.getBean(Queue.class).enqueue("report", Map.of("month", "MARCH")));
		upgraded().withBean(Reporting.class)
			.run((context) -> assertThat(context.getBean(PayloadCodec.class).write(ORDER)).contains("orderId"));
	}

	@Test
	void valuesChooseTheWriterIfTheMappersAgreeOnNames() {
		only(2).withPropertyValues(SAME_NAMES).run((context) -> context.getBean(Queue.class).enqueue(ORDER));
		upgraded().withPropertyValues(SAME_NAMES)
			.run((context) -> assertThat(context.getBean(PayloadCodec.class).write(ORDER)).contains("01.01.1970"));
	}

	@Test
	void nodeWithoutAnyHandlerDoesNotWarnIfTheMappersAgree(CapturedOutput output) {
		application(BootMappers.JACKSON2, BootMappers.JACKSON3)
			.withPropertyValues("spring.http.converters.preferred-json-mapper=jackson2", SAME_NAMES)
			.run((context) -> assertThat(context).hasNotFailed());
		assertThat(warnings(output)).isEmpty();
	}

	@Test
	void valueThatLooksLikeJackson2CausesAWarning(CapturedOutput output) {
		only(2).run((context) -> context.getBean(Queue.class).enqueue("report", new Report(Month.MARCH)));
		withoutShipping()
			.run((context) -> assertThat(context.getBean(PayloadCodec.class).write(ORDER)).contains("orderId"));
		assertThat(warnings(output)).singleElement().asString().contains("workhorse.payload.mapper=jackson2");
	}

	@Test
	void nodeWithoutTheHandlerOfTheLatestJobWarns(CapturedOutput output) {
		only(2).run((context) -> context.getBean(Queue.class).enqueue(ORDER));
		withoutShipping()
			.run((context) -> assertThat(context.getBean(PayloadCodec.class).write(ORDER)).contains("orderId"));
		assertThat(warnings(output)).singleElement().asString().contains("workhorse.payload.mapper=jackson2");
	}

	@Test
	void nodeWithoutAnyHandlerWarns(CapturedOutput output) {
		application(BootMappers.JACKSON2, BootMappers.JACKSON3)
			.withPropertyValues("spring.http.converters.preferred-json-mapper=jackson2")
			.run((context) -> assertThat(context).hasNotFailed());
		assertThat(warnings(output)).singleElement().asString().contains("workhorse.payload.mapper=jackson2");
	}

	@Test
	void propertyOverridesTheStoredJobsWithoutAWarning(CapturedOutput output) {
		only(3).run((context) -> context.getBean(Queue.class).enqueue(ORDER));
		upgraded().withPropertyValues("workhorse.payload.mapper=jackson2")
			.run((context) -> assertThat(context.getBean(PayloadCodec.class).write(ORDER)).contains("order_id"));
		assertThat(warnings(output)).isEmpty();
	}

	@Test
	void mappersThatAgreeCauseNoWarning(CapturedOutput output) {
		upgraded().withPropertyValues(SAME_NAMES).run((context) -> assertThat(context).hasNotFailed());
		assertThat(warnings(output)).isEmpty();
	}

	private static Ship order(long id) {
		return new Ship(id, ORDER.streetAddress(), ORDER.orderedAt());
	}

	private static List<String> warnings(CapturedOutput output) {
		return output.getAll()
			.lines()
			.filter((line) -> line.contains("WARN") && line.contains("payload-mapper"))
			.toList();
	}

	private ApplicationContextRunner only(int jackson) {
		return application((jackson == 2) ? BootMappers.JACKSON2 : BootMappers.JACKSON3)
			.withPropertyValues("workhorse.worker.enabled=false");
	}

	private ApplicationContextRunner upgraded() {
		return application(BootMappers.JACKSON2, BootMappers.JACKSON3).withBean(Shipping.class)
			.withPropertyValues("spring.http.converters.preferred-json-mapper=jackson2");
	}

	private ApplicationContextRunner withoutShipping() {
		return application(BootMappers.JACKSON2, BootMappers.JACKSON3).withBean(Reporting.class)
			.withPropertyValues("spring.http.converters.preferred-json-mapper=jackson2");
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

	record Report(Month month) {
	}

	static class Reporting {

		@JobHandler("report")
		void report(Report report) {
		}

	}

	static class Shipping {

		private final List<Ship> shipped = new CopyOnWriteArrayList<>();

		@JobHandler
		void ship(Ship order) {
			this.shipped.add(order);
		}

	}

}
