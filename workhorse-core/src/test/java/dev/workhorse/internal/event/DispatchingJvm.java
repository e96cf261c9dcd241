package dev.workhorse.internal.event;

import java.time.Duration;

import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Polling;
import org.postgresql.ds.PGSimpleDataSource;

/**
 * A node in a JVM of its own that dispatches events and runs no jobs.
 */
public final class DispatchingJvm {

	private DispatchingJvm() {
	}

	public static void main(String[] args) throws InterruptedException {
		PGSimpleDataSource dataSource = new PGSimpleDataSource();
		dataSource.setUrl(args[0]);
		dataSource.setApplicationName("dispatching-jvm");
		Workhorse node = Workhorse.builder(dataSource).workOn("nothing", 1).pollInterval(Duration.ofMillis(50)).build();
		node.start();
		Polling.await("working").until(() -> Internals.of(node).workerStatus().working());
		System.out.println("working");
		// a node without handlers does not keep the JVM alive
		Thread.currentThread().join();
	}

}
