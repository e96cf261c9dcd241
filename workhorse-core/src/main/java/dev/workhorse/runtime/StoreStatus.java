package dev.workhorse.runtime;

import java.time.Duration;
import java.util.Objects;

import javax.sql.DataSource;

import org.jspecify.annotations.Nullable;

/**
 * The state of one of several {@link JobStores} on this node.
 */
public final class StoreStatus {

	private final String name;

	private final boolean starting;

	private final @Nullable String problem;

	private final Duration idleFor;

	private final DataSource dataSource;

	StoreStatus(String name, DataSource dataSource, boolean starting, @Nullable String problem, Duration idleFor) {
		this.name = name;
		this.dataSource = dataSource;
		this.starting = starting;
		this.problem = problem;
		this.idleFor = idleFor;
	}

	/**
	 * Return the name of the store.
	 * @return the name
	 */
	public String name() {
		return this.name;
	}

	/**
	 * Return the pool that serves requests to the store. Stores in one database share it.
	 * @return the data source
	 */
	public DataSource dataSource() {
		return this.dataSource;
	}

	/**
	 * Return whether this node is still migrating or starting the job store.
	 * {@link #problem()} reports that only if the start has failed or takes more than a
	 * minute.
	 * @return whether the store has not started
	 */
	public boolean isStarting() {
		return this.starting;
	}

	/**
	 * Explain why this node cannot serve the store. It keeps retrying.
	 * @return the reason, or {@code null} if the store works or is just starting
	 */
	public @Nullable String problem() {
		return this.problem;
	}

	/**
	 * Return how long this node has seen no work in the store.
	 * @return the time; near zero if the node does not receive notifications
	 */
	public Duration idleFor() {
		return this.idleFor;
	}

	@Override
	public String toString() {
		return this.name + ": " + Objects.requireNonNullElse(this.problem, (this.starting) ? "starting" : "working");
	}

}
