package dev.workhorse.docs;

import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;

import javax.sql.DataSource;

import dev.workhorse.Queue;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.operations.JobState;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.TestDatabase;
import io.r2dbc.spi.ConnectionFactory;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.jdbc.DataSourceBuilder;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.test.web.reactive.server.WebTestClient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

/**
 * Runs what {@code docs/recipes/webflux.md} shows.
 */
@Tag(Kind.DOCS)
class WebFluxDocsIntegrationTests {

	@AutoClose
	private static final TestDatabase database = TestJobStore.migratedDatabase();

	private final ApplicationContextRunner withR2dbc = TestJobStore.application(database)
		.withBean(ConnectionFactory.class, () -> mock(ConnectionFactory.class));

	@Test
	void applicationWithR2dbcHasNoDataSourceUntilItDeclaresOne() {
		this.withR2dbc.run((context) -> assertThat(context).doesNotHaveBean(Queue.class));
	}

	@Test
	void parcelIsBookedOnceWithTheDeclaredDataSource() {
		List<String> booked = new CopyOnWriteArrayList<>();
		this.withR2dbc.withUserConfiguration(JdbcBesideR2dbc.class)
			.withPropertyValues("jobs.url=" + database.jdbcUrl())
			.withBean(ReactiveParcels.Carrier.class, () -> (key) -> Mono.fromRunnable(() -> booked.add(key)))
			.withBean(ReactiveParcels.class)
			.run((context) -> {
				WebTestClient client = WebTestClient.bindToController(context.getBean(ReactiveParcels.class)).build();
				UUID id = post(client);
				assertThat(TestJobStore.awaitFinished(context, id).state()).isEqualTo(JobState.SUCCEEDED);
				assertThat(post(client)).isEqualTo(id);
				assertThat(booked).containsExactly("parcel-7");
			});
	}

	private static UUID post(WebTestClient client) {
		return client.post()
			.uri("/parcels")
			.bodyValue(new ReactiveParcels.Parcel(7))
			.exchange()
			.expectBody(UUID.class)
			.returnResult()
			.getResponseBody();
	}

	@Configuration(proxyBeanMethods = false)
	static class JdbcBesideR2dbc {

		// tag::datasource[]
		@Bean
		DataSource dataSource(@Value("${jobs.url}") String jdbcUrl) {
			return DataSourceBuilder.create().url(jdbcUrl).build();
		}
		// end::datasource[]

	}

}
