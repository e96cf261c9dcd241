package dev.workhorse.internal.worker.pause;

import java.time.Duration;

import com.zaxxer.hikari.HikariDataSource;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.runtime.WorkhorseBuilder;

/**
 * A worker in a JVM of its own that prints each run, for
 * {@link ParkingUnderKillIntegrationTests}. Takes a JDBC URL.
 */
public final class ParkingWorker {

	static final String SESSIONS = "parking-worker";

	private ParkingWorker() {
	}

	@SuppressWarnings("resource") // the JVM is killed
	public static void main(String[] args) {
		HikariDataSource pool = new HikariDataSource();
		pool.setJdbcUrl(args[0]);
		pool.addDataSourceProperty("ApplicationName", SESSIONS);
		WorkhorseBuilder builder = Workhorse.builder(pool)
			.pollInterval(Duration.ofMillis(50))
			.lease(Duration.ofMinutes(10))
			.workOn("default", 4)
			.workOn("ordered", 8)
			.ordered("ordered");
		for (String type : new String[] { "harmful", "other" }) {
			builder.handler(HandlerDefinition.of(type, String.class, (payload, job) -> {
				System.out.println("ran " + payload);
				return null;
			}));
		}
		builder.build().start();
	}

}
