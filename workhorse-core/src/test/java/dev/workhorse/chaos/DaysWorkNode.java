package dev.workhorse.chaos;

import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;

import com.zaxxer.hikari.HikariDataSource;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.ChildJvm;

/**
 * A node that notes which jobs it runs, removes what has ended, and says how much memory
 * it needs.
 */
public final class DaysWorkNode {

	private static final Duration LEASE = Duration.ofSeconds(5);

	private DaysWorkNode() {
	}

	static ChildJvm start(String jdbcUrl, Path ledger, int requests, Duration kept) {
		return ChildJvm.of(DaysWorkNode.class)
			.jvmArgs("-Xmx256m", "-XX:+UseSerialGC")
			.args(jdbcUrl, ledger.toString(), Integer.toString(requests), kept.toString())
			.start();
	}

	/**
	 * Takes a JDBC URL, the file and the length of the {@link Ledger}, and how long jobs
	 * stay that have succeeded.
	 */
	@SuppressWarnings("resource") // it is killed
	public static void main(String[] args) throws InterruptedException {
		HikariDataSource pool = Pools.pool(args[0], Nature.CALM, 8);
		Ledger ledger = new Ledger(Path.of(args[1]), Integer.parseInt(args[2]));
		Duration kept = Duration.parse(args[3]);
		Workhorse.builder(pool)
			.lease(LEASE)
			.workOn("default", 4)
			.retention(kept, kept, kept)
			.maintenanceInterval(Duration.ofSeconds(1))
			.handler(HandlerDefinition.of("order.place", Integer.class, (request, job) -> {
				ledger.note(request, job.jobId());
				return null;
			}))
			.build()
			.start();
		System.out.println("working");
		while (true) {
			System.out.println("heap " + liveHeap());
			// paces the samples; it waits for no condition
			Thread.sleep(2_000);
		}
	}

	private static long liveHeap() {
		System.gc();
		return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
	}

}
