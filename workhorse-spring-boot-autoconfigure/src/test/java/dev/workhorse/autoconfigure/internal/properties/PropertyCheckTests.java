package dev.workhorse.autoconfigure.internal.properties;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.workhorse.autoconfigure.internal.startup.StartupException;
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
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatNoException;

class PropertyCheckTests {

	private final StandardEnvironment environment = new StandardEnvironment();

	@BeforeEach
	void ignoreTheMachine() {
		this.environment.getPropertySources().remove("systemProperties");
		this.environment.getPropertySources().remove("systemEnvironment");
	}

	@ParameterizedTest
	@ValueSource(strings = { "workhorse.retention.suceeded", "workhorse.workers.enabled",
			"workhorse.worker.concurrency", "workhorse.pepper", "workhorse.keys.peper",
			"workhorse.worker.poll.interval", "workhorse.metrics.intervall", "workhorse.enabled.web",
			"workhorse.test.strickt", "workhorse.worker.queues.mail.concurency",
			"workhorse.worker.queues[mail.out].concurency", "management.endpoint.workhorse.role" })
	void unknownPropertyIsNamedWithoutItsValue(String name) {
		set(name, "4711");
		assertThatExceptionOfType(StartupException.class).isThrownBy(this::check)
			.withMessageContaining("no property '" + name + "'")
			.withMessageNotContaining("4711")
			.withNoCause();
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|',
			textBlock = """
					workhorse.report.cron                        | another prefix | shop.report.cron
					workhorse.worker.queues.mail.out.concurrency | in brackets    | workhorse.worker.queues[mail.out].concurrency
					workhorse.worker.queues.mail/out.concurrency | [mail/out]     | workhorse.worker.queues[mail/out].concurrency
					""")
	void refusalSaysHowToWriteTheName(String name, String advice, String cured) {
		set(name, "1");
		assertThatExceptionOfType(StartupException.class).isThrownBy(this::check).withMessageContaining(advice);
		this.environment.getPropertySources().remove(name);
		set(cured, "1");
		assertThatNoException().isThrownBy(this::check);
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
		assertThatNoException().isThrownBy(this::check);
	}

	@ParameterizedTest
	@ValueSource(strings = { "workhorse.worker.execution-timeout", "workhorse.worker.queues.mail.rate-limit",
			"workhorse.context.mdc", "workhorse.go-live.accept", "workhorse.worker.queues", "workhorse.worker",
			"workhorse.payload.mapper", "workhorse.metrics.interval" })
	void acceptsAnEmptyValue(String name) {
		set(name, "");
		assertThatNoException().isThrownBy(this::check);
	}

	@ParameterizedTest
	@ValueSource(strings = { "workhorse.context.mdc", "workhorse.advice.hide-waits-from",
			"management.endpoint.workhorse.startable-types" })
	void acceptsAListThatAProfileOverrides(String name) {
		this.environment.getPropertySources()
			.addFirst(new MapPropertySource("base", Map.of(name + "[0]", "a", name + "[1]", "b")));
		set(name + "[0]", "c");
		assertThatNoException().isThrownBy(this::check);
		set(name, "");
		assertThatNoException().isThrownBy(this::check);
	}

	@ParameterizedTest
	@CsvSource({ "rate-limit, rate-period-per-key, rate-period",
			"rate-limit-per-key, rate-period, rate-period-per-key" })
	void limitWithThePeriodOfTheOtherOneIsRefused(String limit, String wrong, String right) {
		String queue = "workhorse.worker.queues[a.b].";
		set(queue + wrong, "1h30m");
		assertThatNoException().isThrownBy(this::check);
		set(queue + limit, 5);
		assertThatExceptionOfType(StartupException.class).isThrownBy(this::check)
			.withMessageContaining("Set '" + queue + right + "'");
		set(queue + right, "1m");
		assertThatNoException().isThrownBy(this::check);
	}

	@ParameterizedTest
	@CsvSource({ "show-values, when-authorized", "show-values, never", "roles, ''" })
	void rolesThatHideNothingAreRefused(String name, String cure) {
		set("management.endpoint.workhorse.roles[0]", "ops");
		set("management.endpoint.workhorse.show-values", "ALWAYS");
		assertThatExceptionOfType(StartupException.class).isThrownBy(this::check)
			.withMessageContainingAll("to everybody", "when-authorized");
		set("management.endpoint.workhorse." + name, cure);
		assertThatNoException().isThrownBy(this::check);
	}

	@Test
	void acceptsHarmlessSettingsWithoutAnEffect() {
		set("workhorse.metrics.per-store", true);
		set("workhorse.metrics.interval", 0);
		set("workhorse.worker.enabled", false);
		set("workhorse.worker.queues.mail.strict-breaker", true);
		assertThatNoException().isThrownBy(this::check);
	}

	@Test
	void ignoresTheVariablesOfAKubernetesService() {
		set("WORKHORSE_SERVICE_HOST", "host");
		set("WORKHORSE_DB_PORT_5432_TCP_PROTO", "tcp");
		assertThatNoException().isThrownBy(this::check);
	}

	@ParameterizedTest
	@ValueSource(strings = { "schema", "emit-schema", "workers", "strict", "postgres.directory" })
	void knowsThePropertiesOfTheTestStarter(String name) {
		set("workhorse.test." + name, "true");
		assertThatNoException().isThrownBy(this::check);
	}

	@Test
	void knowsEveryDocumentedProperty() throws IOException {
		JsonNode metadata = new ObjectMapper()
			.readTree(Path.of("target/classes/META-INF/spring-configuration-metadata.json").toFile());
		List<String> names = metadata.path("properties").findValuesAsText("name");
		assertThat(names).contains("workhorse.enabled");
		names.forEach((name) -> set(name, "1s"));
		assertThatNoException().isThrownBy(this::check);
	}

	private void set(String name, Object value) {
		this.environment.getPropertySources()
			.addFirst((name.startsWith("WORKHORSE"))
					? new SystemEnvironmentPropertySource(name + "-systemEnvironment", Map.of(name, value))
					: new MapPropertySource(name, Map.of(name, value)));
	}

	private void check() {
		new PropertyCheck(this.environment).afterPropertiesSet();
	}

}
