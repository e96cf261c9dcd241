package dev.workhorse.docs.laptop;

import java.util.List;
import java.util.concurrent.Callable;

import javax.sql.DataSource;

import dev.workhorse.JobStoreException;
import dev.workhorse.runtime.JobStore;
import dev.workhorse.runtime.JobStores;
import dev.workhorse.runtime.Workhorse;
import org.junit.jupiter.api.Test;

import org.springframework.jdbc.datasource.DriverManagerDataSource;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for a tenant whose database is still H2.
 */
class StoreOnH2Tests {

	@Test
	void storeIsToldThatItNeedsPostgres() {
		DataSource h2 = new DriverManagerDataSource("jdbc:h2:mem:acme");
		Workhorse workhorse = Workhorse.builder(h2).stores(new OneStore(h2)).build();
		assertThatExceptionOfType(JobStoreException.class).isThrownBy(workhorse::prepareSchema)
			.withMessageContainingAll("acme", "needs PostgreSQL", "connects to H2", "docs/getting-started.md");
	}

	private record OneStore(DataSource database) implements JobStores {

		@Override
		public List<JobStore> all() {
			return List.of(JobStore.named(current()).inDatabase(this.database));
		}

		@Override
		public String current() {
			return "acme";
		}

		@Override
		public <T> T callIn(String store, Callable<T> work) throws Exception {
			return work.call();
		}

	}

}
