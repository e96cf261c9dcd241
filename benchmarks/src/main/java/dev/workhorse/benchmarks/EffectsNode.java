package dev.workhorse.benchmarks;

import java.util.List;
import java.util.Locale;

import com.zaxxer.hikari.HikariDataSource;
import dev.workhorse.testsupport.Polling;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * The JVM of {@link EffectsWorkload}, which prints the table.
 */
public final class EffectsNode {

	/** Only the effects of the first row are small enough to share commits. */
	private static final List<Row> ROWS = List.of(new Row(100, 8_000), new Row(100, 100_000), new Row(25, 1_000_000));

	private EffectsNode() {
	}

	/**
	 * Work on the database of the given URL, with the given number of jobs for each row.
	 */
	public static void main(String[] args) throws InterruptedException {
		int jobs = Integer.parseInt(args[1]);
		System.out.println("| slots | bytes an effect | jobs that succeeded with `-Xmx256m` | a second |");
		System.out.println("|--:|--:|--:|--:|");
		for (Row row : ROWS) {
			try (HikariDataSource pool = pool(args[0], row.slots() + 5);
					HikariDataSource workerPool = pool(args[0], 5)) {
				workerPool.setConnectionInitSql(BenchmarkDatabase.PLANNER_SETTINGS);
				fill(pool);
				double rate = new EffectBacklog(pool, workerPool).rate(jobs, row.slots(), row.bytes());
				System.out.printf(Locale.ROOT, "| %d | %,d | %,d | %,.0f |%n", row.slots(), row.bytes(), jobs, rate);
			}
		}
		System.exit(0);
	}

	private static HikariDataSource pool(String url, int size) {
		HikariDataSource pool = new HikariDataSource();
		pool.setJdbcUrl(url);
		pool.setMaximumPoolSize(size);
		return pool;
	}

	/**
	 * A pool opens its connections one by one, and only a full one lets all slots work.
	 */
	private static void fill(HikariDataSource pool) {
		new JdbcTemplate(pool).execute("select 1");
		Polling.await("the pool is full")
			.until(() -> pool.getHikariPoolMXBean().getTotalConnections() == pool.getMaximumPoolSize());
	}

	private record Row(int slots, int bytes) {
	}

}
