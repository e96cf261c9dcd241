package dev.workhorse.boot3;

import java.util.HashMap;
import java.util.Map;

import com.fasterxml.jackson.databind.JsonNode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The go-live check reads the health groups, the endpoints and the pool of Spring Boot
 * 3.5.
 */
@ExtendWith(RunningShop.Resolver.class)
class GoLiveIntegrationTests {

	@Test
	void checksAreJudged(RunningShop shop) {
		try (ConfigurableApplicationContext console = SpringApplication.run(Console.class,
				"--spring.datasource.url=" + shop.database().jdbcUrl() + "&socketTimeout=30",
				"--spring.liquibase.enabled=false", "--workhorse.worker.enabled=false",
				"--workhorse.go-live.accept=primary",
				"--management.endpoint.health.group.readiness.include=ping,workhorse")) {
			JsonNode answer = new Node(console).actuator("workhorse/go-live");
			Map<String, String> statuses = new HashMap<>();
			answer.path("checks")
				.forEach((check) -> statuses.put(check.path("name").asText(), check.path("status").asText()));
			assertThat(statuses).doesNotContainValue("unknown")
				.containsAllEntriesOf(Map.of("metrics", "open", "probes", "open", "socket-timeout", "met",
						"login-timeout", "open", "primary", "accepted"));
			assertThat(answer.findValuesAsText("fix"))
				.contains("Set management.endpoint.health.group.readiness.include=ping.");
		}
	}

	@EnableAutoConfiguration
	static class Console {

	}

}
