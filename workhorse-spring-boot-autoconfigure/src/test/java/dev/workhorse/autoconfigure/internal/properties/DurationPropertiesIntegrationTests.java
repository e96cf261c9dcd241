package dev.workhorse.autoconfigure.internal.properties;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.TestDatabase;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.ConfigurationPropertiesBindHandlerAdvisor;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.core.env.MapPropertySource;
import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the spellings of durations in properties.
 */
class DurationPropertiesIntegrationTests {

	@AutoClose
	private static final TestDatabase database = TestJobStore.migratedDatabase();

	private final ApplicationContextRunner application = TestJobStore.application(database)
		.withPropertyValues("workhorse.worker.enabled=false");

	static Stream<ConfigurationPropertyName> durationProperties() throws IOException {
		JsonNode metadata = new ObjectMapper()
			.readTree(Path.of("target/classes/META-INF/spring-configuration-metadata.json").toFile());
		Stream<String> documented = StreamSupport.stream(metadata.path("properties").spliterator(), false)
			.filter((property) -> property.path("type").asText().equals(Duration.class.getName()))
			.map((property) -> property.path("name").asText())
			.filter((name) -> name.startsWith("workhorse."));
		return Stream
			.concat(documented,
					Stream.of("workhorse.worker.queues.mail.rate-period",
							"workhorse.worker.queues[mail.out].rate-period-per-key"))
			.map(ConfigurationPropertyName::of);
	}

	@ParameterizedTest
	@MethodSource("durationProperties")
	@Tag(Kind.EXHAUSTIVE)
	void numberWithoutAUnitFailsTheStart(ConfigurationPropertyName name) {
		this.application.withBean(SimpleMeterRegistry.class)
			.withPropertyValues("days=30", name + "=${days}")
			.run((context) -> assertThat(context).getFailure()
				.rootCause()
				.hasMessageContainingAll(name.toString(), "with a unit, such as 30ms, 30s or 30d"));
	}

	@Test
	void monthsAreNotTakenForMinutes() {
		this.application.withPropertyValues("workhorse.retention.failed=3M")
			.run((context) -> assertThat(context).getFailure()
				.rootCause()
				.hasMessageContainingAll("workhorse.retention.failed", "3m", "90d"));
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void numberInYamlNeedsAUnitUnlessItIsZeroOrOverridden() {
		ApplicationContextRunner yaml = this.application.withInitializer((context) -> context.getEnvironment()
			.getPropertySources()
			.addLast(new MapPropertySource("yaml",
					Map.of("workhorse.retention.failed", 30, "workhorse.retention.cancelled", 0))));
		yaml.run((context) -> assertThat(context).getFailure().rootCause().hasMessageContaining("30d"));
		yaml.withPropertyValues("workhorse.retention.failed=30d").run((context) -> {
			assertThat(context.getBean(WorkhorseProperties.class).retention().failed()).hasDays(30);
			assertThat(context.getBean(WorkhorseProperties.class).retention().cancelled()).isZero();
		});
	}

	@Test
	void misspeltPropertyFailsTheStartBeforeASchemaIsCreated() {
		this.application
			.withPropertyValues("workhorse.schema.name=early", "workhorse.schema.mode=migrate",
					"workhorse.retention.suceeded=90d")
			.run((context) -> assertThat(context).getFailure()
				.rootCause()
				.hasMessageContaining("no property 'workhorse.retention.suceeded'"));
		assertThat(
				new JdbcTemplate(database.dataSource()).queryForList("select nspname from pg_namespace", String.class))
			.doesNotContain("early");
	}

	@ParameterizedTest
	@MethodSource("durationProperties")
	void everyDurationTakesSeveralUnits(ConfigurationPropertyName name) {
		Binder binder = new Binder(new MapConfigurationPropertySource(Map.of(name.toString(), "1h30m")));
		assertThat(binder.bind(name, Bindable.of(Duration.class), new DurationBindHandler(BindHandler.DEFAULT)).get())
			.hasMinutes(90);
	}

	@ParameterizedTest
	@CsvSource({ "1h30m, PT90M", "1h 30m, PT90M", "'${elsewhere}', PT36H", "15m, PT15M", "90d, P90D", "PT1H, PT1H",
			"250ms, PT0.25S", "1500us, PT0.0015S" })
	void applicationStartsWithTheDuration(String text, Duration expected) {
		this.application
			.withPropertyValues("elsewhere=1d12h", "workhorse.worker.execution-timeout=" + text,
					"workhorse.worker.queues.mail.rate-limit=1", "workhorse.worker.queues.mail.rate-period=" + text)
			.run((context) -> {
				WorkhorseProperties.Worker worker = context.getBean(WorkhorseProperties.class).worker();
				assertThat(worker.executionTimeout()).isEqualTo(expected);
				assertThat(worker.queues().get("mail").ratePeriod()).isEqualTo(expected);
			});
	}

	@ParameterizedTest
	@ValueSource(strings = { "1.5h", "2w", "90 minutes", "1h30", "30m1h", "999999999999999999d",
			"999999999999999999d1h", "${missing}" })
	@Tag(Kind.EXHAUSTIVE)
	void otherTextIsRefusedWithSpellingsThatWork(String text) {
		this.application.withPropertyValues("workhorse.worker.execution-timeout=" + text)
			.run((context) -> assertThat(context).getFailure()
				.rootCause()
				.hasMessageContainingAll("workhorse.worker.execution-timeout", text, "such as 15m, 90d or PT1H"));
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void boundsApplyToSeveralUnitsToo() {
		this.application.withPropertyValues("workhorse.worker.execution-timeout=365d1s")
			.run((context) -> assertThat(context).getFailure()
				.hasMessageContaining("'workhorse.worker.execution-timeout' must be 1 ms to 365 days"));
		this.application
			.withPropertyValues("workhorse.worker.queues.mail.rate-limit=1",
					"workhorse.worker.queues.mail.rate-period=365d1s")
			.run((context) -> assertThat(context).getFailure()
				.hasMessageContaining("'workhorse.worker.queues.mail.rate-period' must be 1 ms to 365 days"));
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void otherPropertiesAreLeftToSpringBoot() {
		this.application.withUserConfiguration(Shop.class)
			.withPropertyValues("shop.timeout=1h30m")
			.run((context) -> assertThat(context).getFailure()
				.rootCause()
				.hasMessageContaining("not a valid duration"));
		this.application.withPropertyValues("workhorse.worker.connections=1h30m")
			.run((context) -> assertThat(context).getFailure().rootCause().isInstanceOf(NumberFormatException.class));
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void applicationsBindHandlerSuppliesItsDefaults() {
		ShopProperties defaults = new ShopProperties(Duration.ofMinutes(7));
		ConfigurationPropertiesBindHandlerAdvisor advisor = (parent) -> new AbstractBindHandler(parent) {

			@Override
			public Object onCreate(ConfigurationPropertyName name, Bindable<?> target, BindContext context,
					Object result) {
				return (result instanceof ShopProperties) ? defaults : result;
			}

		};
		this.application.withUserConfiguration(Shop.class)
			.withBean(ConfigurationPropertiesBindHandlerAdvisor.class, () -> advisor)
			.run((context) -> assertThat(context.getBean(ShopProperties.class)).isEqualTo(defaults));
	}

	@ConfigurationProperties("shop")
	record ShopProperties(Duration timeout) {
	}

	@EnableConfigurationProperties(ShopProperties.class)
	static class Shop {

	}

}
