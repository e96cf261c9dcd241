package dev.workhorse.benchmarks;

import java.util.List;
import java.util.stream.IntStream;

import javax.sql.DataSource;

import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * A busy machine distorts the calibration, so times have only generous lower bounds.
 */
@Tag(Kind.COST)
class SimulatedNetworkIntegrationTests {

	@Test
	void everyMeasuredConnectionIsDelayed() throws Exception {
		try (BenchmarkDatabase database = new BenchmarkDatabase(new Distance(30, 0));
				SingleConnectionDataSource empty = new SingleConnectionDataSource(database.emptyDatabase(), true)) {
			for (DataSource connections : List.of(database.pool(1), database.workerPool(), empty)) {
				assertThat(shortestMillis(connections, "select 1")).isGreaterThan(5);
			}
		}
	}

	@Test
	void commitsWaitForTheStandbyAndItsLossFailsTheReport() throws Exception {
		try (BenchmarkDatabase database = new BenchmarkDatabase(new Distance(0, 40))) {
			database.jdbc().execute("create table note (number int)");
			assertThat(shortestMillis(database.pool(1), "insert into note values (1)")).isGreaterThan(5);
			database.jdbc().execute("select pg_terminate_backend(pid) from pg_stat_replication");
			Polling.await("the report fails")
				.untilAsserted(() -> assertThatIllegalStateException().isThrownBy(database::facts)
					.withMessageContaining("standby was disconnected"));
			Polling.await("commits no longer wait")
				.until(() -> "".equals(database.jdbc().queryForObject("show synchronous_standby_names", String.class)));
		}
	}

	@Test
	void reportHasTheMeasuredTimesIfTheMachineIsSlowerThanAskedFor() throws Exception {
		try (BenchmarkDatabase database = new BenchmarkDatabase(new Distance(0.001, 0.001))) {
			database.jdbc()
				.execute("alter role postgres set commit_delay = 20000; alter role postgres set commit_siblings = 0");
			assertThat(database.facts())
				.containsPattern("a commit \\d{2,}\\.\\d ms with `--round-trip 0.001 --commit 0.001`");
		}
	}

	private static double shortestMillis(DataSource connections, String sql) {
		JdbcTemplate jdbc = new JdbcTemplate(connections);
		return IntStream.range(0, 5).mapToDouble((sample) -> {
			long start = System.nanoTime();
			jdbc.execute(sql);
			return (System.nanoTime() - start) / 1e6;
		}).min().orElseThrow();
	}

}
