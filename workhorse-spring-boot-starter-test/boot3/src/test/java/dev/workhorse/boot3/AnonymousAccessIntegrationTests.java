package dev.workhorse.boot3;

import java.util.List;

import dev.workhorse.operations.Jobs;
import dev.workhorse.operations.QueuePause;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.http.MediaType;
import org.springframework.security.authentication.AnonymousAuthenticationToken;
import org.springframework.security.core.authority.AuthorityUtils;
import org.springframework.security.core.context.ReactiveSecurityContextHolder;
import org.springframework.web.client.HttpClientErrorException.Forbidden;
import org.springframework.web.server.WebFilter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Refuses requests without a login on both web stacks of Spring Boot 3.5.
 */
@ExtendWith(RunningShop.Resolver.class)
class AnonymousAccessIntegrationTests {

	@ParameterizedTest
	@ValueSource(strings = { "servlet", "reactive" })
	void requestIsRefused(String stack, RunningShop shop) {
		try (ConfigurableApplicationContext console = SpringApplication.run(Console.class,
				"--spring.main.web-application-type=" + stack, "--spring.datasource.url=" + shop.database().jdbcUrl(),
				"--spring.liquibase.enabled=false", "--workhorse.worker.enabled=false",
				"--management.endpoint.workhorse.anonymous-access=refuse")) {
			Node node = new Node(console);
			List<Runnable> requests = List.of(() -> node.get("/actuator/workhorse", MediaType.TEXT_HTML),
					() -> node.actuator("workhorse"), () -> node.actuator("workhorse/jobs"),
					() -> node.post("/actuator/workhorse/page/digest", "{}"),
					() -> node.post("/actuator/workhorse/queues/open", "{\"action\": \"pause\"}"));
			assertThat(requests)
				.allSatisfy((request) -> assertThatExceptionOfType(Forbidden.class).isThrownBy(request::run)
					.withMessageContaining("Nobody is signed in"));
			assertThat(console.getBean(Jobs.class).pauses()).extracting(QueuePause::queue).doesNotContain("open");
		}
	}

	@EnableAutoConfiguration
	static class Console {

		@Bean
		WebFilter anonymousUser() {
			return (exchange, chain) -> chain.filter(exchange)
				.contextWrite(ReactiveSecurityContextHolder.withAuthentication(new AnonymousAuthenticationToken("key",
						"anonymousUser", AuthorityUtils.createAuthorityList("ROLE_ANONYMOUS"))));
		}

	}

}
