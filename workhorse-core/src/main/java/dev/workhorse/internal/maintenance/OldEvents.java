package dev.workhorse.internal.maintenance;

import java.sql.Types;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.BooleanSupplier;

import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.sql.SqlArrays;
import dev.workhorse.internal.sql.SqlStatement;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Removes the dispatched events whose retention is over, unless a job may still await
 * them or emit them again.
 */
final class OldEvents {

	/** The name under which {@link DueCleanUps} reports that there are old events. */
	static final String KIND = "events";

	private static final SqlStatement FIND_OLD_EVENTS = SqlStatement.load(OldEvents.class, "find-old-events.sql");

	private static final SqlStatement REMOVE_DISPATCHED_EVENTS = SqlStatement.load(OldEvents.class,
			"remove-dispatched-events.sql");

	private final SchemaJdbc jdbc;

	private final OldestJobs oldestJobs;

	private final CleanUpScan scan;

	OldEvents(SchemaJdbc jdbc) {
		this.jdbc = jdbc;
		this.oldestJobs = new OldestJobs(jdbc);
		this.scan = new CleanUpScan(jdbc, "events", FIND_OLD_EVENTS, Map.of(), this::remove);
	}

	List<ResumableScan> scans() {
		return List.of(this.oldestJobs, this.scan);
	}

	/**
	 * Run the clean-up once.
	 * @param due whether there may be old events
	 * @param mayWork called at the start of each transaction; {@code false} ends the scan
	 */
	synchronized void cleanUp(boolean due, BooleanSupplier mayWork) {
		if (due) {
			this.oldestJobs.readNextPage();
			this.scan.run(mayWork);
		}
		else {
			this.scan.rewind();
		}
	}

	private int remove(List<UUID> events) {
		return this.jdbc.update(REMOVE_DISPATCHED_EVENTS, new MapSqlParameterSource("ids", SqlArrays.uuid(events))
			.addValue("oldest_jobs", this.oldestJobs.result(), Types.VARCHAR));
	}

}
