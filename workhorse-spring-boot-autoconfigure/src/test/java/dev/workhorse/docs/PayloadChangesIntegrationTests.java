package dev.workhorse.docs;

import java.math.BigDecimal;
import java.util.List;
import java.util.UUID;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.workhorse.EnqueueIdempotencyConflictException;
import dev.workhorse.JobKey;
import dev.workhorse.JobType;
import dev.workhorse.Queue;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.payload.Jackson2PayloadCodec;
import dev.workhorse.payload.PayloadCodec;
import dev.workhorse.payload.PayloadException;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.TestDatabase;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Proves the table in {@code docs/learning/payloads.md}, with the codec of a Spring Boot
 * application and with the one on Jackson 2.
 */
@Tag(Kind.DOCS)
class PayloadChangesIntegrationTests {

	private static final String STORED = """
			{"orderId": 4711, "address": "Main Street 1", "weight": 3, "speed": "FAST"}""";

	@AutoClose
	private static final TestDatabase database = TestJobStore.migratedDatabase();

	private static ConfigurableApplicationContext context;

	@BeforeAll
	static void start() {
		context = new SpringApplicationBuilder(Application.class).web(WebApplicationType.NONE)
			.run("--spring.datasource.url=" + database.jdbcUrl(), "--spring.flyway.enabled=false",
					"--spring.liquibase.enabled=false", "--spring.main.banner-mode=off",
					"--workhorse.worker.enabled=false");
	}

	@AfterAll
	static void stop() {
		context.close();
	}

	@Test
	void addedPropertiesAreEmptyAndRemovedOnesAreIgnored() {
		assertThat(read(Added.class)).containsOnly(new Added(4711, "Main Street 1", 3, "FAST", null, 0, false));
		assertThat(read(Original.class)).containsOnly(new Original(4711, "Main Street 1"));
	}

	@Test
	void renamedPropertyFailsTheAttemptUnlessItsOldNameIsAnAlias() {
		assertThat(codecs()).allSatisfy((codec) -> assertThatExceptionOfType(PayloadException.class)
			.isThrownBy(() -> codec.read(STORED, Renamed.class))
			.withMessageContaining("@JsonAlias"));
		assertThat(read(SecondDeployment.class)).containsOnly(new SecondDeployment(4711, "Main Street 1"));
		assertThat(codecs()).allSatisfy(
				(codec) -> assertThat(codec.read(codec.write(new Original(4711, "Main Street 1")), ShipOrder.class))
					.isEqualTo(new ShipOrder(4711, "Main Street 1", null)));
	}

	@Test
	void oldNodeReadsARenamedPropertyOnlyIfItHasTheAlias() {
		for (PayloadCodec codec : codecs()) {
			String renamed = codec.write(new SecondDeployment(1, "Main Street 1"));
			assertThatExceptionOfType(PayloadException.class).isThrownBy(() -> codec.read(renamed, Original.class));
			assertThat(codec.read(renamed, FirstDeployment.class)).isEqualTo(new FirstDeployment(1, "Main Street 1"));
		}
	}

	@Test
	void repeatIsAConflictAfterARenameUnlessTheStoredNameIsKept() {
		Queue queue = context.getBean(Queue.class);
		UUID job = queue.enqueue(new Original(2, "Main Street 1"));
		assertThat(queue.enqueue(new ShipOrder(2, "Main Street 1", null))).isEqualTo(job);
		assertThatExceptionOfType(EnqueueIdempotencyConflictException.class)
			.isThrownBy(() -> queue.enqueue(new SecondDeployment(2, "Main Street 1")));
	}

	@Test
	void numbersMayBecomeWiderOrText() {
		assertThat(read(Wider.class)).containsOnly(new Wider(4711, new BigDecimal(3)));
		assertThat(read(Text.class)).containsOnly(new Text("4711"));
	}

	@Test
	void otherChangesOfATypeFailTheAttempt() {
		for (Class<?> type : List.of(Narrower.class, ManyAddresses.class, StructuredAddress.class,
				WithoutFastSpeed.class)) {
			assertThat(codecs()).allSatisfy((codec) -> assertThatExceptionOfType(PayloadException.class).as("%s", type)
				.isThrownBy(() -> codec.read(STORED, type)));
		}
	}

	@Test
	void repeatWithAnAddedPropertyIsAConflictUnlessEmptyOnesAreLeftOut() {
		Queue queue = context.getBean(Queue.class);
		queue.enqueue(new OrderBefore(1));
		assertThatExceptionOfType(EnqueueIdempotencyConflictException.class)
			.isThrownBy(() -> queue.enqueue(new OrderWithNote(1, null)))
			.satisfies((conflict) -> assertThat(conflict.payloadPointers()).containsExactly("/note"));
		assertThat(queue.enqueue(new OrderWithOptionalNote(1, null))).isEqualTo(queue.enqueue(new OrderBefore(1)));
	}

	private static List<Object> read(Class<?> type) {
		return codecs().stream().map((codec) -> codec.read(STORED, type)).toList();
	}

	private static List<PayloadCodec> codecs() {
		return List.of(context.getBean(PayloadCodec.class), new Jackson2PayloadCodec());
	}

	// tag::renamed[]
	@JobType("order.ship")
	record ShipOrder(@JobKey long orderId, @JsonProperty("address") String destination,
			@JsonInclude(Include.NON_NULL) @Nullable String carrier) {
	}
	// end::renamed[]

	@JobType("order.ship")
	record Original(@JobKey long orderId, @Nullable String address) {

	}

	record FirstDeployment(long orderId, @JsonAlias("destination") String address) {

	}

	@JobType("order.ship")
	record SecondDeployment(@JobKey long orderId, @JsonAlias("address") String destination) {

	}

	record Added(long orderId, String address, int weight, String speed, @Nullable String carrier, int parcels,
			boolean insured) {

	}

	record Renamed(long orderId, @Nullable String destination) {

	}

	record Wider(long orderId, BigDecimal weight) {

	}

	record Text(String orderId) {

	}

	record Narrower(int address) {

	}

	record ManyAddresses(List<String> address) {

	}

	record StructuredAddress(Address address) {

		record Address(String street, int number) {

		}

	}

	record WithoutFastSpeed(Speed speed) {

		enum Speed {

			SLOW

		}

	}

	@JobType("order.pack")
	record OrderBefore(@JobKey long id) {

	}

	@JobType("order.pack")
	record OrderWithNote(@JobKey long id, @Nullable String note) {

	}

	@JobType("order.pack")
	record OrderWithOptionalNote(@JobKey long id, @JsonInclude(Include.NON_NULL) @Nullable String note) {

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

	}

}
