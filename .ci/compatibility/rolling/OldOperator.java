package dev.workhorse.released;

import java.util.List;
import java.util.UUID;

import com.zaxxer.hikari.HikariDataSource;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.operations.Audit;
import dev.workhorse.released.RollingNode.Work;
import dev.workhorse.runtime.Workhorse;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Meets the work of {@code NewOperator} with the release, which must be 0.9.0 or later.
 * Takes a JDBC URL and a name for its answer.
 */
public final class OldOperator {

	private OldOperator() {
	}

	public static void main(String[] args) {
		try (HikariDataSource pool = new HikariDataSource()) {
			pool.setJdbcUrl(args[0]);
			JdbcTemplate jdbc = new JdbcTemplate(pool);
			Workhorse workhorse = Workhorse.builder(pool).build();
			enqueueForLimitedKeys(workhorse);
			UUID action = jdbc.queryForObject(
					"select cast(text as uuid) from answer where question = 'unfinished action'", UUID.class);
			jdbc.update("insert into answer values (?, ?)", args[1], complete(workhorse, action));
		}
	}

	private static void enqueueForLimitedKeys(Workhorse workhorse) {
		for (int round = 1; round <= 12; round++) {
			for (String key : List.of("own-concurrency", "own-rate")) {
				workhorse.queue()
					.enqueue("work", new Work(key, key, round),
							EnqueueOptions.withoutKey().queue("plans").concurrencyKey(key));
			}
		}
	}

	private static String complete(Workhorse workhorse, UUID action) {
		try {
			workhorse.jobs().completeBulk(action, new Audit("ada", "rolling upgrade"));
			return "completed";
		}
		catch (RuntimeException ex) {
			System.out.println(ex);
			return "refused";
		}
	}

}
