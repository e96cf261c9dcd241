package dev.workhorse.autoconfigure.internal.properties;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

import static org.assertj.core.api.Assertions.assertThat;

class PropertyCheckTests {

	private final StandardEnvironment environment = new StandardEnvironment();

	@BeforeEach
	void ignoreTheMachine() {
		this.environment.getPropertySources().remove("systemProperties");
		this.environment.getPropertySources().remove("systemEnvironment");
	}

	@ParameterizedTest
	@CsvSource(textBlock = """
			workhorse.workers.enabled, workhorse.worker.enabled
			workhorse.worker.concurrency, workhorse.worker.queues.default.concurrency
			WORKHORSE_CONCURRENCY, workhorse.worker.queues.default.concurrency
			workhorse.worker.rateLimit, workhorse.worker.queues.default.rate-limit
			workhorse.pepper, workhorse.keys.pepper
			workhorse.keys.peper, workhorse.keys.pepper
			workhorse.worker.poll.interval, workhorse.worker.poll-interval
			workhorse.worker.queues.mail.concurency, workhorse.worker.queues.mail.concurrency
			workhorse.worker.queues.mail.out.concurrency, workhorse.worker.queues[mail.out].concurrency
			workhorse.worker.queues.mail/out.concurrency, workhorse.worker.queues[mail/out].concurrency
			management.endpoint.workhorse.role, management.endpoint.workhorse.roles
			WORKHORSE_WORKER_QUEUES_MAIL_OUT_CONCURRENCY, workhorse.worker.queues[mail.out].concurrency
			WORKHORSE_WORKER_QUEUES_MAIL_OUT_RATE_LIMIT, workhorse.worker.queues[mail.out].rate-limit
			""")
	void suggestsTheNearestNameAndHidesTheValue(String name, String nearest) {
		set(name, "4711");
		assertThat(warnings()).singleElement().asString().contains(name, "'" + nearest + "'").doesNotContain("4711");
	}

	@ParameterizedTest
	@CsvSource({ "workhorse.worker.pollInterval, 7s", "WORKHORSE_WORKER_POLL_INTERVAL, 7s",
			"WORKHORSE_WORKER_POLLINTERVAL, 7s", "WORKHORSE_WORKER_QUEUES_MAIL_TOTAL_CONCURRENCY, 7",
			"workhorse.worker.queues[mail.out].concurrency, 7", "workhorse.worker.queues.Mail_out.ordered, true",
			"workhorse.context.mdc[0], tenant", "WORKHORSE_CONTEXT_MDC_0, tenant", "workhorse.retention.failed, 0" })
	void acceptsEverySpellingThatBinds(String name, String value) {
		WorkhorseProperties defaults = Binder.get(this.environment)
			.bindOrCreate("workhorse", WorkhorseProperties.class);
		set(name, value);
		assertThat(Binder.get(this.environment).bindOrCreate("workhorse", WorkhorseProperties.class))
			.isNotEqualTo(defaults);
		assertThat(warnings()).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(strings = { "workhorse.retention.failed", "WORKHORSE_ENQUEUE_IDEMPOTENCY_TTL",
			"workhorse.worker.queues.mail.rate-period", "workhorse.metrics.interval" })
	void saysHowABareNumberIsRead(String name) {
		set("workhorse.worker.queues.mail.rate-limit", 5);
		set("days", 30);
		set(name, "${days}");
		assertThat(warnings()).singleElement().asString().contains("30 milliseconds", "30d");
	}

	@ParameterizedTest
	@CsvSource(textBlock = """
			workhorse.worker.queues.mail.rate-period, 1m, workhorse.worker.queues.mail.rate-limit, '', 5
			WORKHORSE_WORKER_QUEUES_MAIL_RATE_PERIOD, 1m, workhorse.worker.queues.mail.rate-limit, , 5
			workhorse.worker.queues[a.b].ratePeriodPerKey, 1m, workhorse.worker.queues[a.b].rate-limit-per-key, , 5
			management.endpoint.workhorse.roles, ops, management.endpoint.workhorse.show-values, always, WHEN_AUTHORIZED
			management.endpoint.workhorse.roles[0], ops, management.endpoint.workhorse.show-values, , when-authorized
			workhorse.metrics.per-store, true, workhorse.metrics.interval, 0, 5s
			""")
	void namesThePropertyThatAnotherDependsOn(String name, String value, String other, String without, String with) {
		set(name, value);
		if (without != null) {
			set(other, without);
		}
		assertThat(warnings()).singleElement().asString().contains("has no effect", "'" + other);
		set(other, with);
		assertThat(warnings()).isEmpty();
	}

	@Test
	void ignoresOverriddenValuesAndServiceLinks() {
		set("workhorse.retention.failed", 30);
		assertThat(warnings()).hasSize(1);
		set("WORKHORSE_RETENTION_FAILED", "30d");
		set("WORKHORSE_SERVICE_HOST", "host");
		set("WORKHORSE_DB_PORT_5432_TCP_PROTO", "tcp");
		assertThat(warnings()).isEmpty();
	}

	@Test
	void knowsEveryDocumentedProperty() throws IOException {
		JsonNode metadata = new ObjectMapper()
			.readTree(Path.of("target/classes/META-INF/spring-configuration-metadata.json").toFile());
		List<String> names = metadata.path("properties").findValuesAsText("name");
		assertThat(names).contains("workhorse.enabled");
		names.forEach((name) -> set(name, "1s"));
		assertThat(warnings()).isEmpty();
	}

	private void set(String name, Object value) {
		this.environment.getPropertySources()
			.addFirst((name.startsWith("WORKHORSE"))
					? new SystemEnvironmentPropertySource(name + "-systemEnvironment", Map.of(name, value))
					: new MapPropertySource(name, Map.of(name, value)));
	}

	private List<String> warnings() {
		return new PropertyCheck(this.environment).run().messages();
	}

}
