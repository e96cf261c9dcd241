package dev.workhorse.stores;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.runtime.JobStore;
import dev.workhorse.runtime.Workhorse;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * A node with three stores in two databases. Each job writes a row as its tenant.
 */
public final class StoresNode {

	private StoresNode() {
	}

	static Tenants tenants(DataSource first, DataSource second) {
		return new Tenants(null, JobStore.named("a").inDatabase(first), JobStore.named("b").inDatabase(second),
				JobStore.named("c").inDatabase(first).inSharedSchema("c"));
	}

	static Workhorse node(Tenants tenants, Runnable afterWrite) {
		return tenants.builder()
			.lease(Duration.ofSeconds(1))
			.pollInterval(Duration.ofMillis(50))
			.workOn("default", 4)
			.handler(HandlerDefinition.of("book", String.class, (payload, job) -> {
				new JdbcTemplate(tenants).update("insert into effect values (?, ?, ?)", job.jobId(), payload,
						tenants.current());
				afterWrite.run();
				return null;
			}).inTransaction())
			.build();
	}

	/**
	 * Take two URLs, a user and a password. One handler stops between its write and its
	 * commit, to be killed there.
	 */
	public static void main(String[] args) {
		AtomicInteger writes = new AtomicInteger();
		node(tenants(pool(args[0], args), pool(args[1], args)), () -> {
			if (writes.incrementAndGet() == 40) {
				System.out.println("uncommitted");
				new Semaphore(0).acquireUninterruptibly();
			}
		}).start();
	}

	private static DataSource pool(String url, String[] args) {
		HikariDataSource pool = new HikariDataSource();
		pool.setJdbcUrl(url);
		pool.setUsername(args[2]);
		pool.setPassword(args[3]);
		pool.setMinimumIdle(1);
		return pool;
	}

}
