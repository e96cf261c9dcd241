package dev.workhorse.internal.recurring;

import java.time.Duration;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Polling;

/**
 * A node in a JVM of its own that runs recurring jobs until it is killed.
 */
public final class RecurringJvm {

	private RecurringJvm() {
	}

	static Workhorse node(DataSource dataSource) {
		return Workhorse.builder(dataSource)
			.handler(HandlerDefinition.of("tick", Object.class, (payload, job) -> null))
			.lease(Duration.ofSeconds(2))
			.pollInterval(Duration.ofMillis(50))
			.build();
	}

	public static void main(String[] args) {
		HikariDataSource dataSource = new HikariDataSource();
		dataSource.setJdbcUrl(args[0]);
		Workhorse node = node(dataSource);
		node.start();
		Polling.await("working").until(() -> Internals.of(node).workerStatus().working());
		System.out.println("working");
	}

}
