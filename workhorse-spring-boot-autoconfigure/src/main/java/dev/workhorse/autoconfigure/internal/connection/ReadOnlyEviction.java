package dev.workhorse.autoconfigure.internal.connection;

import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.SQLExceptionOverride;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the connections of the worker's pool when one turns out to be read-only.
 * During a database switchover, the pool can connect to a server that never accepts
 * writes again. Connections to that server pass every health check of the pool, which
 * would keep them for half an hour.
 */
final class ReadOnlyEviction implements SQLExceptionOverride {

	private static final String READ_ONLY_TRANSACTION = "25006";

	/**
	 * The minimum time between evictions, which limits reconnects while the address still
	 * resolves to the read-only server.
	 */
	private static final Duration MIN_EVICTION_INTERVAL = Duration.ofSeconds(1);

	private final HikariDataSource pool;

	private final @Nullable SQLExceptionOverride applicationOverride;

	private final AtomicLong nextEvictionAtNanos = new AtomicLong(System.nanoTime());

	ReadOnlyEviction(HikariDataSource pool, @Nullable SQLExceptionOverride applicationOverride) {
		this.pool = pool;
		this.applicationOverride = applicationOverride;
	}

	@java.lang.Override
	public SQLExceptionOverride.Override adjudicate(SQLException failure) {
		if (READ_ONLY_TRANSACTION.equals(failure.getSQLState()) && tryClaimEviction()) {
			this.pool.getHikariPoolMXBean().softEvictConnections();
		}
		return (this.applicationOverride != null) ? this.applicationOverride.adjudicate(failure)
				: SQLExceptionOverride.Override.CONTINUE_EVICT;
	}

	private boolean tryClaimEviction() {
		long due = this.nextEvictionAtNanos.get();
		long now = System.nanoTime();
		return now - due >= 0 && this.nextEvictionAtNanos.compareAndSet(due, now + MIN_EVICTION_INTERVAL.toNanos());
	}

}
