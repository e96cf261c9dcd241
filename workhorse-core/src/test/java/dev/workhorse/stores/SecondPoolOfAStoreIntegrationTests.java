package dev.workhorse.stores;

import dev.workhorse.CoreDatabase;
import dev.workhorse.runtime.JobStore;
import dev.workhorse.runtime.Workhorse;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

class SecondPoolOfAStoreIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase first = CoreDatabase.create();

	@RegisterExtension
	private static final CoreDatabase second = CoreDatabase.create();

	@Test
	void transactionIsJoinedOnlyByTheStoreInItsDatabase() {
		Tenants tenants = new Tenants(first.dataSource(), JobStore.named("a").inDatabase(first.dataSource()),
				JobStore.named("b").inDatabase(second.dataSource()));
		Workhorse node = Workhorse.builder(tenants).stores(tenants).build();
		node.prepareSchema();
		JdbcTransactionManager manager = new JdbcTransactionManager(
				new DriverManagerDataSource(second.database().jdbcUrl()));
		manager.addListener(Workhorse.transactionListener());
		new TransactionTemplate(manager).executeWithoutResult((status) -> {
			node.inStore("b", () -> node.queue().enqueue("mail", 1));
			node.inStore("a", () -> node.queue().enqueue("mail", 1));
			status.setRollbackOnly();
		});
		assertThat(first.count("job where type = 'mail'")).isOne();
		assertThat(second.count("job where type = 'mail'")).isZero();
	}

}
