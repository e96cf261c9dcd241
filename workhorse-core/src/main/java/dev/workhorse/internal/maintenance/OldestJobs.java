package dev.workhorse.internal.maintenance;

import java.sql.Types;
import java.util.List;

import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.sql.SqlStatement;
import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Finds out when the oldest unfinished job of each type was accepted. Each clean-up reads
 * one page of the jobs, so with many jobs the answer is some hours old, and awaited
 * events are kept that much longer. Only SQL reads the states of a pass, which are JSON.
 */
final class OldestJobs implements ResumableScan {

	private static final SqlStatement FIND_OLDEST_JOBS = SqlStatement.load(OldestJobs.class, "find-oldest-jobs.sql");

	private static final int PAGE_SIZE = 5_000;

	private final SchemaJdbc jdbc;

	/** The state of the pass that is under way, empty if none is. */
	private volatile String currentPass = "";

	/** The result of the last complete pass, empty if there has been none. */
	private volatile String completePass = "";

	OldestJobs(SchemaJdbc jdbc) {
		this.jdbc = jdbc;
	}

	void readNextPage() {
		MapSqlParameterSource values = new MapSqlParameterSource("max_rows", PAGE_SIZE).addValue("pass",
				(isUnderWay()) ? this.currentPass : null, Types.VARCHAR);
		List<Pass> passes = this.jdbc.query(FIND_OLDEST_JOBS, values,
				(row, index) -> new Pass(row.getString("state"), row.getBoolean("complete")));
		Pass pass = (passes.isEmpty()) ? new Pass("", true) : passes.get(0);
		this.currentPass = (pass.complete()) ? "" : pass.state();
		if (pass.complete()) {
			this.completePass = pass.state();
		}
	}

	/**
	 * The result of the last complete pass, {@code null} if there has been none.
	 */
	@Nullable String result() {
		return (this.completePass.isEmpty()) ? null : this.completePass;
	}

	@Override
	public String name() {
		return "events by oldest jobs";
	}

	@Override
	public boolean isUnderWay() {
		return !this.currentPass.isEmpty();
	}

	// PostgreSQL writes JSON without line breaks.
	@Override
	public String position() {
		return this.currentPass + "\n" + this.completePass;
	}

	@Override
	public void resumeAt(String position) {
		String[] passes = position.split("\n", 2);
		this.currentPass = passes[0];
		this.completePass = passes[1];
	}

	private record Pass(String state, boolean complete) {
	}

}
