package dev.workhorse.internal.maintenance;

import java.time.Duration;

import dev.workhorse.internal.loop.Loop;
import dev.workhorse.internal.sql.SchemaJdbc;

/**
 * Runs the periodic checks of {@link Maintenance} every minute if the clean-up interval
 * is longer than that. This is a separate loop, because an infrequent clean-up can
 * outlast the leases that the checks extend.
 */
public final class Review extends Loop {

	/** The longest time between two reviews of a store that is not idle. */
	public static final Duration INTERVAL = Duration.ofMinutes(1);

	private final SchemaJdbc jdbc;

	private final Runnable checks;

	private final MissedEndScan missedEnds = new MissedEndScan();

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
		this.missedEnds.checkNextSlice(this.jdbc);
		return INTERVAL;
	}

}
