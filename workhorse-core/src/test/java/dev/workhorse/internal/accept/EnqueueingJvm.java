package dev.workhorse.internal.accept;

import java.io.IOException;
import java.time.Duration;
import java.util.UUID;

import com.zaxxer.hikari.HikariDataSource;
import dev.workhorse.Debounce;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueResult;
import dev.workhorse.KeyMode;
import dev.workhorse.Queue;
import dev.workhorse.Throttle;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.Race;
import dev.workhorse.testsupport.TestSize;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Another JVM that enqueues: in a race, or in a transaction that it keeps open.
 */
public final class EnqueueingJvm {

	static final int ROUNDS = TestSize.of(30, 200);

	static final int CALLERS = 16;

	private EnqueueingJvm() {
	}

	/**
	 * Takes a JDBC URL, and either {@code race}, or {@code hold} and a key.
	 */
	public static void main(String[] args) throws IOException {
		try (HikariDataSource pool = new HikariDataSource()) {
			pool.setJdbcUrl(args[0]);
			pool.setMaximumPoolSize(10);
			Queue queue = Workhorse.builder(pool).build().queue();
			if (args[1].equals("hold")) {
				hold(pool, queue, args[2]);
			}
			else {
				for (KeyMode mode : KeyMode.values()) {
					awaitOtherJvm(pool, queue, mode.label());
					rounds(queue, mode, mode.label());
				}
				System.out.println("done");
			}
		}
	}

	/**
	 * Keeps the JVM that starts first from finishing its rounds alone.
	 */
	private static void awaitOtherJvm(HikariDataSource pool, Queue queue, String race) {
		String type = "ready-" + race;
		queue.enqueue(type, 1);
		JdbcTemplate jdbc = new JdbcTemplate(pool);
		Polling.await("the other JVM")
			.until(() -> jdbc.queryForObject("select count(*) = 2 from workhorse.job where type = ?", Boolean.class,
					type));
	}

	private static void rounds(Queue queue, KeyMode mode, String prefix) {
		for (int round = 0; round < ROUNDS; round++) {
			String key = prefix + round;
			Race.Outcomes<EnqueueResult> outcomes = Race.of(CALLERS)
				.run(() -> queue.enqueueWithResult("type", key, options(mode, key)));
			outcomes.failures().forEach((failure) -> System.out.println("failed " + failure));
			outcomes.values()
				.forEach((result) -> System.out
					.println("decided " + key + " " + result.outcome() + " " + result.jobId()));
		}
	}

	static EnqueueOptions options(KeyMode mode, String key) {
		return switch (mode) {
			case IDEMPOTENCY -> EnqueueOptions.idempotencyKey(key);
			case THROTTLE -> EnqueueOptions.throttle(Throttle.key(key, Duration.ofHours(1)));
			case DEBOUNCE -> EnqueueOptions.debounce(Debounce.reset(key, Duration.ofHours(1)));
		};
	}

	private static void hold(HikariDataSource pool, Queue queue, String key) {
		new TransactionTemplate(new DataSourceTransactionManager(pool)).executeWithoutResult((status) -> {
			UUID job = queue.enqueue("type", 1, EnqueueOptions.idempotencyKey(key));
			System.out.println("holding " + job);
			try {
				// until it is killed
				System.in.read();
			}
			catch (IOException ex) {
				status.setRollbackOnly();
			}
		});
	}

}
