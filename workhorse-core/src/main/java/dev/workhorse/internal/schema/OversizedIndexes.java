package dev.workhorse.internal.schema;

import java.time.Duration;
import java.util.List;

import dev.workhorse.internal.loop.NodeClock;
import dev.workhorse.internal.setup.SetupWarning;
import dev.workhorse.internal.setup.SetupWarnings;
import dev.workhorse.internal.sql.SchemaJdbc;

/**
 * Warns of the GIN indexes once they mostly consist of the values of removed rows, which
 * vacuum never takes out.
 */
public final class OversizedIndexes {

	// Measuring a table locks it, so do that only if the index was large at the last
	// vacuum or analyze.
	private static final String FIND_OVERSIZED = """
			select relname
			from pg_class
			join pg_index on indexrelid = pg_class.oid
			where relnamespace = to_regnamespace(?)
			  and relname in ('job_tags_idx', 'event_payload_idx')
			  and case
			    when relpages * cast(current_setting('block_size') as bigint) > pg_size_bytes('64 MB')
			    then pg_relation_size(indexrelid) > 10 * pg_table_size(indrelid)
			  end
			""";

	private static final Duration INTERVAL = Duration.ofHours(1);

	private final SchemaJdbc jdbc;

	private final SetupWarnings warnings;

	private long dueAtNanos = NodeClock.nanos();

	public OversizedIndexes(SchemaJdbc jdbc, SetupWarnings warnings) {
		this.jdbc = jdbc;
		this.warnings = warnings;
	}

	/**
	 * Check the indexes once an hour, and on every call while one is too large.
	 */
	public void check() {
		if (NodeClock.nanos() - this.dueAtNanos < 0) {
			return;
		}
		List<String> oversized = this.jdbc.template()
			.query(FIND_OVERSIZED, (row, index) -> row.getString("relname"), this.jdbc.schema());
		this.warnings.retainOnly(SetupWarning.OVERSIZED_INDEX, oversized);
		for (String index : oversized) {
			this.warnings.reportOnce(SetupWarning.OVERSIZED_INDEX, index,
					"The index {}.{} is over ten times as large as its table, because vacuum never removes its old values. "
							+ "Add the recurring job of \"Rebuild two indexes every week\" in docs/operating/retention.md",
					this.jdbc.schema(), index);
		}
		if (oversized.isEmpty()) {
			this.dueAtNanos = NodeClock.nanos() + INTERVAL.toNanos();
		}
	}

}
