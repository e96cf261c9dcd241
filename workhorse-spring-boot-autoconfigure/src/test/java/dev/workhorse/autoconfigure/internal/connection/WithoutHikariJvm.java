package dev.workhorse.autoconfigure.internal.connection;

import java.time.Duration;
import java.util.UUID;

import dev.workhorse.handler.JobHandler;
import dev.workhorse.runtime.Workhorse;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.datasource.SimpleDriverDataSource;
import org.springframework.util.ClassUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * An application without HikariCP that runs one job, and then closes.
 */
public final class WithoutHikariJvm {

	private WithoutHikariJvm() {
	}

	public static void main(String[] args) {
		assertThat(ClassUtils.isPresent("com.zaxxer.hikari.HikariDataSource", null)).isFalse();
		try (ConfigurableApplicationContext context = new SpringApplicationBuilder(Application.class)
			.web(WebApplicationType.NONE)
			.run("--spring.datasource.url=" + args[0],
					"--spring.datasource.type=" + SimpleDriverDataSource.class.getName(),
					"--spring.flyway.enabled=false", "--spring.liquibase.enabled=false")) {
			Workhorse workhorse = context.getBean(Workhorse.class);
			UUID job = workhorse.queue().enqueue("greet", "Ada");
			assertThat(workhorse.workflows().await(job, String.class, Duration.ofMinutes(1))).isEqualTo("Hello, Ada");
		}
	}

	@EnableAutoConfiguration
	static class Application {

		@JobHandler(value = "greet", transactional = true)
		String greet(String name) {
			return "Hello, " + name;
		}

	}

}
