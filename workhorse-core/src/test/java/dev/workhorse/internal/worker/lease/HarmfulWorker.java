package dev.workhorse.internal.worker.lease;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;

import com.zaxxer.hikari.HikariDataSource;
import dev.workhorse.RetryPolicy;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.worker.Nodes;
import dev.workhorse.internal.worker.Work;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Polling;

/**
 * A worker whose exports harm their JVM, for {@link HarmfulJobsIntegrationTests}.
 */
public final class HarmfulWorker {

	private static final long FULL_NANOS = Duration.ofSeconds(4).toNanos();

	private static volatile Object[] filling;

	private HarmfulWorker() {
	}

	/**
	 * Takes a JDBC URL.
	 */
	@SuppressWarnings("resource") // until it is killed
	public static void main(String[] args) throws Exception {
		HikariDataSource dataSource = new HikariDataSource();
		dataSource.setJdbcUrl(args[0]);
		dataSource.setConnectionTimeout(1_000);
		CountDownLatch filled = new CountDownLatch(1);
		Workhorse node = Workhorse.builder(dataSource)
			.lease(Nodes.LEASE)
			.pollInterval(Duration.ofMillis(50))
			.handler(HandlerDefinition.of("mail", Integer.class, (payload, context) -> {
				Work.simulate(Duration.ofMillis(payload));
				return null;
			}).retryPolicy(RetryPolicy.fixed(Duration.ofMillis(100))))
			.handler(HandlerDefinition.of("fill", Integer.class, (payload, context) -> {
				if (filled.getCount() > 0) {
					fillHeap();
					filled.countDown();
				}
				return null;
			}))
			.handler(HandlerDefinition.of("kill", Integer.class, (payload, context) -> {
				Runtime.getRuntime().halt(1);
				return null;
			}))
			.build();
		node.start();
		filled.await();
		Polling.await("resumed or down")
			.until(() -> (Internals.of(node).workerStatus().working()
					&& Internals.of(node).workerStatus().inFlight().get("default") == 0) || isBrokenForGood(node));
		System.out.println(
				"status: " + ((isBrokenForGood(node) && !Internals.of(node).workerStatus().working()) ? "down" : "up"));
	}

	// The JVM never again loads a class whose initializer has run out of memory.
	private static boolean isBrokenForGood(Workhorse node) {
		return Internals.of(node).failingLoops().values().stream().anyMatch((error) -> error.contains("Initializ"));
	}

	private static void fillHeap() {
		long end = System.nanoTime() + FULL_NANOS;
		int size = 1 << 20;
		LockSupport.parkNanos(1);
		while (System.nanoTime() - end < 0) {
			try {
				filling = new Object[] { filling, new byte[size] };
			}
			catch (OutOfMemoryError ex) {
				size /= 8;
			}
		}
		filling = null;
	}

}
