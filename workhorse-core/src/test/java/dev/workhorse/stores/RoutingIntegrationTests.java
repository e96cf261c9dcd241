package dev.workhorse.stores;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;

import com.zaxxer.hikari.HikariDataSource;
import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.JobStoreException;
import dev.workhorse.Queue;
import dev.workhorse.operations.JobDetails;
import dev.workhorse.runtime.JobStore;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.StatementCounter;
import dev.workhorse.testsupport.TcpProxy;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * A single store behind a routing {@code DataSource}. Both databases are copies of one
 * template.
 */
class RoutingIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase home = CoreDatabase.unused();

	@RegisterExtension
	private static final CoreDatabase other = CoreDatabase.unused();

	private final Tenants tenants = new Tenants(home.dataSource(),
			JobStore.named("other").inDatabase(other.dataSource()));

	@Test
	void everyRequestToAnotherDatabaseIsRefused() {
		Workhorse node = Workhorse.builder(this.tenants).build();
		List<Callable<?>> requests = List.of(() -> node.queue().enqueue("mail", 1),
				() -> node.queue().enqueue("mail", 1, EnqueueOptions.idempotencyKey("k")),
				() -> node.queue().enqueueAll(List.of(new EnqueueRequest("mail", 1))),
				() -> node.conductor().emit("paid", 1),
				() -> this.tenants.transaction().execute((status) -> node.queue().enqueue("mail", 1)));
		for (Callable<?> request : requests) {
			assertThatExceptionOfType(JobStoreException.class).isThrownBy(() -> this.tenants.callIn("other", request))
				.withMessageContainingAll(other.database().name(), home.database().name(), "JobStores");
		}
		assertThat(other.count("job") + other.count("event")).isZero();
		assertThat(node.jobs().find(node.queue().enqueue("mail", 1))).isPresent();
	}

	@Test
	void databaseWithoutTheTablesIsRefusedWithTheSameAdvice() {
		Queue queue = Workhorse.builder(this.tenants).schema("absent").build().queue();
		assertThatExceptionOfType(JobStoreException.class)
			.isThrownBy(() -> this.tenants.callIn("other", () -> queue.enqueue("mail", 1)))
			.withMessageContaining("JobStores");
	}

	@Test
	void routingWithoutADefaultIsExplained() {
		assertThatExceptionOfType(JobStoreException.class)
			.isThrownBy(Workhorse.builder(new Tenants(null)).build()::start)
			.withMessageContaining("JobStores");
	}

	@Test
	void readOnlyTransactionMayGoElsewhere() throws Exception {
		Workhorse node = Workhorse.builder(this.tenants).build();
		UUID job = node.queue().enqueue("mail", 1);
		TransactionTemplate reading = this.tenants.transaction();
		reading.setReadOnly(true);
		Optional<JobDetails> found = this.tenants.callIn("other",
				() -> reading.execute((status) -> node.jobs().find(job)));
		assertThat(found).isEmpty();
	}

	@Test
	void anotherAddressOfTheSameDatabaseIsCheckedOnce() throws Exception {
		try (TcpProxy proxy = TcpProxy.inFrontOf(home.database().jdbcUrl());
				HikariDataSource pool = home.database()
					.newDataSource((config) -> config.setJdbcUrl(proxy.jdbcUrl(config.getJdbcUrl())))) {
			StatementCounter counter = StatementCounter.on(pool);
			Tenants routing = new Tenants(home.dataSource(), JobStore.named("alias").inDatabase(counter.dataSource()));
			Queue queue = Workhorse.builder(routing).build().queue();
			for (int i = 0; i < 5; i++) {
				routing.callIn("alias", () -> queue.enqueue("mail", 1));
			}
			assertThat(counter.statements()).isEqualTo(5 + 1);
		}
	}

}
