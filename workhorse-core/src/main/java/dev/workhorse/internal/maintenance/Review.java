package dev.workhorse.internal.maintenance;

import java.time.Duration;

import dev.workhorse.internal.loop.Loop;
import dev.workhorse.internal.sql.SchemaJdbc;

/**
 * Runs the checks that normally follow each {@link Maintenance} clean-up, such as whether
 * the secret for hashing keys was replaced. It runs them every minute, and is used if the
 * clean-up interval is longer than that. The checks also renew this node's time-limited
 * records in the database, such as its report of configuration warnings, which could
 * expire between two infrequent clean-ups.
 */
public final class Review extends Loop {

	/**
	 * The longest time between two runs of the periodic checks of a job store, unless the
	 * job store is idle.
	 */
	public static final Duration INTERVAL = Duration.ofMinutes(1);

	private final SchemaJdbc jdbc;

	/**
	 * Stores this node's configuration warnings, and runs the job store's periodic
	 * checks.
	 */
	private final Runnable checks;

	private final JobIdScan missedPrerequisiteEnds = JobIdScan.ofMissedPrerequisiteEnds();

	public Review(SchemaJdbc jdbc, Runnable checks) {
		super("review");
		this.jdbc = jdbc;
		this.checks = checks;
	}

	@Override
	public void start() {
		start(INTERVAL);
	}

	@Override
	protected Duration round() {
		this.checks.run();
		this.missedPrerequisiteEnds.runNextBatch(this.jdbc);
		return INTERVAL;
	}

}
