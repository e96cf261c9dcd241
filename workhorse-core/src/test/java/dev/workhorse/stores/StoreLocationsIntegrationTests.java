package dev.workhorse.stores;

import java.time.Duration;

import javax.sql.DataSource;

import dev.workhorse.JobStoreException;
import dev.workhorse.runtime.JobStore;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.OwnPostgresServer;
import dev.workhorse.testsupport.PostgresServer;
import dev.workhorse.testsupport.TcpProxy;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.jdbc.datasource.DriverManagerDataSource;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatNoException;

/**
 * A store is added after something happened to the server of store {@code a}.
 */
@Tag(Kind.PROCESS)
class StoreLocationsIntegrationTests {

	@AutoClose
	private static final OwnPostgresServer postgres = PostgresServer.startOwn();

	private final String url = postgres.server().jdbcUrl();

	@AutoClose
	private final TcpProxy proxy = TcpProxy.inFrontOf(this.url);

	private final Tenants tenants = new Tenants(null,
			JobStore.named("a").inDatabase(new DriverManagerDataSource(this.proxy.jdbcUrl(this.url))));

	private final Workhorse node = this.tenants.builder().manual().build();

	@AfterEach
	void stop() {
		this.node.stop(Duration.ZERO);
	}

	@Test
	void sameSchemaIsRefusedAfterARestart() {
		use("a");
		postgres.stop();
		postgres.start();
		add("twin", new DriverManagerDataSource(this.url));
		assertThatExceptionOfType(JobStoreException.class).isThrownBy(() -> use("twin"))
			.withMessageContaining("'a' and 'twin' are both in schema");
	}

	@Test
	void storeThatDoesNotAnswerDelaysOnlyThoseOfItsCluster() {
		use("a");
		this.proxy.refuse();
		postgres.stop();
		postgres.start();
		add("twin", new DriverManagerDataSource(this.url));
		assertThatExceptionOfType(JobStoreException.class).isThrownBy(() -> use("twin"))
			.withMessageContaining("may be the same as that of store 'a'");
		try (OwnPostgresServer other = PostgresServer.startOwn()) {
			add("b", new DriverManagerDataSource(other.server().jdbcUrl()));
			assertThatNoException().isThrownBy(() -> use("b"));
		}
	}

	private void add(String name, DataSource dataSource) {
		this.tenants.stores.put(name, JobStore.named(name).inDatabase(dataSource));
	}

	private void use(String store) {
		this.node.inStore(store, () -> this.node.queue().enqueue("mail", store));
	}

}
