package dev.workhorse.internal.wakeup;

import java.time.Duration;
import java.util.function.IntConsumer;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.runtime.Loops;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.runtime.WorkhorseBuilder;
import dev.workhorse.testsupport.Polling;

/**
 * A worker that polls so seldom that only hints and the rotation start its jobs.
 */
public final class HintedWorker {

	/** Polls are a minute apart. */
	static final Duration PATIENCE = Duration.ofSeconds(45);

	private HintedWorker() {
	}

	static WorkhorseBuilder builder(DataSource pool, String queue, String type, IntConsumer handler) {
		return Workhorse.builder(pool)
			.workerDataSource(pool)
			.pollInterval(Duration.ofMinutes(1))
			.lease(Duration.ofHours(1))
			.workOn(queue, 5)
			.handler(HandlerDefinition.of(type, Integer.class, (payload, context) -> {
				handler.accept(payload);
				return null;
			}));
	}

	static void start(Workhorse node) {
		node.start();
		Polling.await("listening").until(() -> Internals.of(node).workerStatus().listening());
		Loops loops = Loops.of(node);
		loops.heartbeat();
		loops.poll();
	}

	/**
	 * Take a URL, a user, a password and the queue.
	 */
	public static void main(String[] args) {
		HikariDataSource pool = new HikariDataSource();
		pool.setJdbcUrl(args[0]);
		pool.setUsername(args[1]);
		pool.setPassword(args[2]);
		pool.setMinimumIdle(1);
		start(builder(pool, args[3], "work", (job) -> System.out.println("ran " + job)).build());
		System.out.println("listening");
	}

}
