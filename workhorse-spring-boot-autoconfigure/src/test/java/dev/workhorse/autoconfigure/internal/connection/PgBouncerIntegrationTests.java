package dev.workhorse.autoconfigure.internal.connection;

import java.util.UUID;

import dev.workhorse.Queue;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.operations.JobState;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.PgBouncer;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;

@EnabledIf(value = "dev.workhorse.testsupport.PgBouncer#isInstalled", disabledReason = "There is no PgBouncer")
@Tag(Kind.PROCESS)
class PgBouncerIntegrationTests {

	@AutoClose
	private static final TestDatabase database = TestJobStore.migratedDatabase();

	@Test
	void jobsRunAndTheSessionsOfTheApplicationKeepTheirSettings() {
		try (PgBouncer bouncer = PgBouncer.inFrontOf(database)) {
			TestJobStore.application(database)
				.withPropertyValues("spring.datasource.url=" + bouncer.jdbcUrl(),
						"spring.datasource.hikari.initialization-fail-timeout=60000")
				.withUserConfiguration(Handler.class)
				.run((context) -> {
					for (int i = 0; i < 20; i++) {
						UUID id = context.getBean(Queue.class).enqueue("bounced", i);
						assertThat(TestJobStore.awaitFinished(context, id).state()).isEqualTo(JobState.SUCCEEDED);
					}
					JdbcTemplate jdbc = context.getBean(JdbcTemplate.class);
					for (int i = 0; i < 20; i++) {
						assertThat(jdbc.queryForObject("select current_setting('enable_seqscan')", String.class))
							.isEqualTo("on");
						assertThat(jdbc.queryForObject("show tcp_user_timeout", String.class)).isEqualTo("0");
					}
				});
		}
	}

	@Configuration(proxyBeanMethods = false)
	static class Handler {

		@JobHandler("bounced")
		void handle(int number) {
		}

	}

}
