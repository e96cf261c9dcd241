package dev.workhorse.docs;

import java.sql.SQLException;

import com.zaxxer.hikari.HikariDataSource;
import dev.workhorse.autoconfigure.SecurityOnRequest;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.docs.PageSecurityDocsIntegrationTests.Application;
import dev.workhorse.docs.PageSecurityDocsIntegrationTests.HttpBasic;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.TestDatabase;
import jakarta.servlet.Filter;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.http.HttpHeaders;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetailsService;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.test.web.servlet.assertj.MvcTestResult;
import org.springframework.web.context.WebApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What the manual says about signing in while the application's pool is exhausted.
 */
@Tag(Kind.DOCS)
class ReserveLoginDocsIntegrationTests {

	@AutoClose
	private static final TestDatabase database = TestJobStore.migratedDatabase();

	@Test
	void onlyALoginThatNeedsNoDatabaseReachesTheReserve() throws SQLException {
		try (ConfigurableApplicationContext context = start()) {
			MockMvcTester client = MockMvcTester.from((WebApplicationContext) context,
					(mvc) -> mvc.addFilters(context.getBean("springSecurityFilterChain", Filter.class)).build());
			assertThat(jobsAs("stored", client)).hasStatusOk();
			HikariDataSource pool = context.getBean(HikariDataSource.class);
			// Closing the context closes these connections.
			for (int i = 0; i < pool.getMaximumPoolSize(); i++) {
				pool.getConnection();
			}
			assertThat(jobsAs("on-call", client)).hasStatusOk();
			assertThat(jobsAs("stored", client)).hasStatus(401);
		}
	}

	private static ConfigurableApplicationContext start() {
		return new SpringApplicationBuilder(Application.class, HttpBasic.class, Operators.class)
			.properties(TestJobStore.dataSourceProperties(database))
			.properties(SecurityOnRequest.PROPERTY + "=true", "server.port=0", "spring.main.banner-mode=off",
					"spring.flyway.enabled=false", "spring.liquibase.enabled=false",
					"spring.datasource.hikari.connection-timeout=5000",
					"management.endpoints.web.exposure.include=health,workhorse")
			.run();
	}

	private static MvcTestResult jobsAs(String user, MockMvcTester client) {
		return client.get()
			.uri("/actuator/workhorse/jobs")
			.header("Authorization", "Basic " + HttpHeaders.encodeBasicAuth(user, "secret", null))
			.exchange();
	}

	static class Operators {

		@Bean
		UserDetailsService users(JdbcTemplate jdbc) {
			return (name) -> {
				String password = (name.equals("on-call")) ? "secret"
						: jdbc.queryForObject("select 'secret'", String.class);
				return User.withUsername(name).password("{noop}" + password).roles("OPS").build();
			};
		}

	}

}
