package dev.workhorse.internal.worker.claim;

import java.time.Duration;

import com.zaxxer.hikari.HikariDataSource;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.worker.Nodes;
import dev.workhorse.internal.worker.Work;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Polling;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * A node in a JVM of its own whose handlers note, by the clock of the database, from when
 * to when they run.
 */
public final class GroupWorker {

	static final String QUEUE = "groups";

	static final int LIMIT = 2;

	/**
	 * Fewer than the test's six groups allow together, or one node could keep them all.
	 * Two nodes have more.
	 */
	private static final int SLOTS = 10;

	private GroupWorker() {
	}

	@SuppressWarnings("resource") // closed by the end of the process
	public static void main(String[] args) {
		HikariDataSource pool = new HikariDataSource();
		pool.setJdbcUrl(args[0]);
		pool.setMaximumPoolSize(12);
		JdbcTemplate jdbc = new JdbcTemplate(pool);
		Workhorse node = Workhorse.builder(pool)
			.workOn(QUEUE, SLOTS)
			.limitPerKey(QUEUE, LIMIT)
			.lease(Nodes.LEASE)
			.pollInterval(Duration.ofMillis(50))
			.handler(HandlerDefinition.of("grouped", String.class, (group, context) -> {
				Object row = jdbc.queryForObject(
						"insert into run (grp, node, began) values (?, ?, clock_timestamp())" + " returning id",
						Long.class, group, args[1]);
				Work.simulate(Duration.ofMillis(100));
				jdbc.update("update run set ended = clock_timestamp() where id = ?", row);
				return null;
			}))
			.build();
		node.start();
		Polling.await("working").until(() -> Internals.of(node).workerStatus().working());
		System.out.println("working");
	}

}
