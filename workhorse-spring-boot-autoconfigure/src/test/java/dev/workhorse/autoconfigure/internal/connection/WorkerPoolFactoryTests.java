package dev.workhorse.autoconfigure.internal.connection;

import org.junit.jupiter.api.Test;

import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

import static org.assertj.core.api.Assertions.assertThat;

class WorkerPoolFactoryTests {

	@Test
	void wrappedDataSourceThatUnwrapsWithoutEndGetsNoPool() {
		assertThat(WorkerPoolFactory.derive(new DelegatingDataSource(new EverNew()),
				WorkerConnectionsIntegrationTests.worker(true, 2)))
			.isNull();
	}

	static class EverNew extends DriverManagerDataSource {

		@Override
		public <T> T unwrap(Class<T> type) {
			return type.cast(new EverNew());
		}

	}

}
