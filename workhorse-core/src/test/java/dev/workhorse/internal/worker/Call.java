package dev.workhorse.internal.worker;

import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

import dev.workhorse.internal.durable.Lease;
import dev.workhorse.internal.sql.SqlStatement;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * A statement and the values of its parameters.
 */
public final class Call {

	private final JdbcTemplate jdbc;

	private final SqlStatement statement;

	private final Map<String, Object> values = new HashMap<>();

	Call(JdbcTemplate jdbc, SqlStatement statement) {
		this.jdbc = jdbc;
		this.statement = statement;
	}

	public Call with(String parameter, Object value) {
		this.values.put(parameter, value);
		return this;
	}

	/**
	 * Set {@code :job_ids} and {@code :fences}, and {@code :job_id} and {@code :fence}
	 * for a single lease.
	 */
	public Call with(Lease... leases) {
		if (leases.length == 1) {
			with("job_id", leases[0].jobId()).with("fence", leases[0].fence());
		}
		return with("job_ids", Stream.of(leases).map(Lease::jobId).toList()).with("fences",
				Stream.of(leases).map(Lease::fence).toList());
	}

	/** Run the statement. Parameters without a value are null. */
	public Rows run() {
		return Rows.of(this.jdbc, this.statement.text(),
				this.statement.parameters().stream().map(this.values::get).toList());
	}

}
