package dev.workhorse.internal.worker.lease;

import java.time.Duration;

import com.zaxxer.hikari.HikariDataSource;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.loop.NodeClock;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.worker.Work;
import dev.workhorse.operations.Jobs;
import dev.workhorse.runtime.Loops;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Polling;

/**
 * A worker in a JVM of its own, for {@link CrashRecoveryIntegrationTests}.
 */
public final class ChildWorker {

	private ChildWorker() {
	}

	public static void main(String[] args) {
		HikariDataSource dataSource = new HikariDataSource();
		dataSource.setJdbcUrl(args[0]);
		boolean frozen = Boolean.parseBoolean(args[2]);
		if (frozen) {
			NodeClock.freeze();
		}
		Jobs jobs = Workhorse.builder(dataSource).build().jobs();
		Workhorse node = Workhorse.builder(dataSource)
			.workOn(args[1], 2)
			.lease(Duration.ofMillis(Long.parseLong(args[3])))
			.pollInterval(Duration.ofMillis(50))
			.handler(HandlerDefinition.of(args[1], String.class, (payload, context) -> {
				System.out.println("begun " + context.attempt());
				if ("overtaken".equals(payload)) {
					Polling.await("the next attempt")
						.until(() -> jobs.find(context.jobId()).orElseThrow().attempt() > context.attempt());
				}
				else if (!"quick".equals(payload)) {
					Work.simulate(Duration.ofMinutes(1));
				}
				return "child";
			}))
			.build();
		node.start();
		Polling.await("working").until(() -> Internals.of(node).workerStatus().working());
		System.out.println("working");
		// A node with a frozen clock polls only on request.
		while (frozen) {
			Loops.of(node).poll();
			Work.simulate(Duration.ofMillis(50));
		}
	}

}
