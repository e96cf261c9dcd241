package dev.workhorse.autoconfigure.internal.startup;

import java.io.IOException;
import java.net.URL;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;

import javax.sql.DataSource;

import dev.workhorse.autoconfigure.WorkhorseAutoConfiguration;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.testsupport.ChildJvm;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/**
 * What a user reads when the application does not start.
 */
@ExtendWith(OutputCaptureExtension.class)
class StartupFailureTests {

	private static final String FAILED = "APPLICATION FAILED TO START";

	@Test
	void unreachableDatabaseIsExplained(CapturedOutput output) {
		assertStartFails(Application.class);
		assertThat(explanation(output)).contains("Cannot connect to the job database")
			.contains(
					"Check that PostgreSQL is running and that spring.datasource.url, username and password are right.",
					"workhorse.schema.mode=none");
	}

	@Test
	void twoHandlersForOneTypeAreExplained(CapturedOutput output) {
		assertStartFails(Twins.class, "workhorse.schema.mode=none");
		assertThat(explanation(output)).contains("Two handlers for job type 'twin'")
			.contains("Twins.one() of bean")
			.contains("Twins.two() of bean")
			.contains("Keep one of them or give it another type.");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			workhorse.schema.name | Jobs | a lower-case identifier
			workhorse.keys.pepper | '' | a secret, or left out
			workhorse.enqueue.idempotency-ttl | 366d | 1 ms to 365 days
			workhorse.enqueue.max-attempts | 101 | 1 to 100
			workhorse.enqueue.retry-policy | sometimes | 'polynomial'
			workhorse.enqueue.retry-policy | fixed:PT0S | 1 ms to 365 days
			workhorse.enqueue.key-wait | 0s | 1 ms to 365 days
			workhorse.payload.max-size | 17MB | 1 to 16,777,216 bytes
			workhorse.worker.lease | 10ms | PT0.1S to PT1H
			workhorse.worker.poll-interval | 2m | PT0.001S to PT1M
			workhorse.worker.execution-timeout | 0s | 1 ms to 365 days
			workhorse.worker.execution-timeout | 366d | 1 ms to 365 days
			workhorse.worker.connections | 101 | 0 or 2 to 100
			workhorse.worker.shutdown-grace | -1s | 0 seconds or more
			""")
	void propertyOutOfItsBoundsIsExplained(String property, String value, String bound, CapturedOutput output) {
		assertStartFails(Application.class, property + "=" + value, "workhorse.schema.mode=none");
		assertThat(explanation(output)).contains("'" + property + "'").contains(bound).contains("Invalid value '");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			concurrency | -1 | 0 to 10,000
			concurrency-per-key | 0 | 1 to 10,000
			total-concurrency | 10001 | 1 to 10,000
			rate-limit-per-key | 0 | 1 to 1,000,000
			rate-limit | 0 | 1 to 1,000,000
			rate-period | 0s | 1 ms to 365 days
			""")
	void propertyOfOneQueueOutOfItsBoundsIsExplained(String property, String value, String bound,
			CapturedOutput output) {
		assertStartFails(Application.class, "workhorse.worker.queues.good.concurrency=1",
				"workhorse.worker.queues.mail.rate-limit=1", "workhorse.worker.queues.mail." + property + "=" + value,
				"workhorse.schema.mode=none");
		assertThat(explanation(output)).contains("'workhorse.worker.queues.mail." + property + "'").contains(bound);
	}

	@Test
	void propertyThatIsNoDurationIsExplained(CapturedOutput output) {
		assertStartFails(Application.class, "workhorse.worker.execution-timeout=1.5h", "workhorse.schema.mode=none");
		assertThat(explanation(output)).contains("workhorse.worker.execution-timeout", "1.5h",
				"a duration such as 15m, 90d or PT1H");
	}

	@Test
	void severalDataSourcesAreExplained(CapturedOutput output) {
		assertStartFails(TwoDataSources.class, "workhorse.schema.mode=none");
		assertThat(explanation(output)).contains("Workhorse needs one DataSource, but there are several")
			.contains("Mark the one for jobs with @WorkhorseDataSource");
	}

	@Test
	@Tag(Kind.PROCESS)
	void missingLiquibaseIsExplained() {
		try (ChildJvm application = ChildJvm.of(Application.class).without("liquibase-core").start()) {
			application.awaitLine(FAILED);
			application.exitCode();
			assertThat(application.lines()).contains(
					"Schema 'workhorse' cannot be created or updated without Liquibase, which is not on the class path.")
				.anyMatch((line) -> line.startsWith("Add org.liquibase:liquibase-core, or apply the SQL that"));
		}
	}

	/**
	 * What a user reads last, without the log above it, which has every message.
	 */
	private static String explanation(CapturedOutput output) {
		assertThat(output).contains(FAILED);
		return output.toString().substring(output.toString().indexOf(FAILED));
	}

	private static void assertStartFails(Class<?> application, String... properties) {
		assertThatException().isThrownBy(() -> new SpringApplicationBuilder(application).web(WebApplicationType.NONE)
			.resourceLoader(new DefaultResourceLoader(new ReversedClassPath()))
			.properties("spring.datasource.url=jdbc:postgresql://localhost:1/nowhere",
					"spring.datasource.hikari.connection-timeout=250", "spring.main.banner-mode=off")
			.properties(properties)
			.run());
	}

	/**
	 * Has Spring Boot before Workhorse, as applications may have it, and so Spring Boot's
	 * failure analyzers before ours.
	 */
	private static final class ReversedClassPath extends ClassLoader {

		ReversedClassPath() {
			super(StartupFailureTests.class.getClassLoader());
		}

		@Override
		public Enumeration<URL> getResources(String name) throws IOException {
			List<URL> resources = Collections.list(super.getResources(name));
			Collections.reverse(resources);
			return Collections.enumeration(resources);
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ImportAutoConfiguration({ DataSourceAutoConfiguration.class, WorkhorseAutoConfiguration.class })
	public static class Application {

		public static void main(String[] args) {
			SpringApplication.run(Application.class, "--spring.main.web-application-type=none",
					"--spring.datasource.url=jdbc:postgresql://localhost:1/nowhere");
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ImportAutoConfiguration(WorkhorseAutoConfiguration.class)
	static class TwoDataSources {

		@Bean
		DataSource one() {
			return new DriverManagerDataSource("jdbc:postgresql://localhost:1/one");
		}

		@Bean
		DataSource two() {
			return new DriverManagerDataSource("jdbc:postgresql://localhost:1/two");
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ImportAutoConfiguration({ DataSourceAutoConfiguration.class, WorkhorseAutoConfiguration.class })
	static class Twins {

		@JobHandler("twin")
		void one() {
		}

		@JobHandler("twin")
		void two() {
		}

	}

}
