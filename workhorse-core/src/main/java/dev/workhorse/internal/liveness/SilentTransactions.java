package dev.workhorse.internal.liveness;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

import dev.workhorse.internal.sql.IdleTransactionLimit;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.sql.SqlValues;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Logs the transactions that keep a job store's rows or tables locked while their clients
 * are silent. It ends none of them, because a client that is merely slow looks the same
 * as one that has vanished.
 */
public final class SilentTransactions {

	private static final Logger logger = LoggerFactory.getLogger(SilentTransactions.class);

	private static final SqlStatement FIND_SILENT_TRANSACTIONS = SqlStatement.load(SilentTransactions.class,
			"find-silent-transactions.sql");

	private static final int MAX_LOGGED_TRANSACTIONS = 20;

	private final Duration minSilence;

	private Set<Sighting> logged = Set.of();

	/**
	 * Create an instance that logs only what the {@link IdleTransactionLimit} has not
	 * ended.
	 */
	public SilentTransactions() {
		this(IdleTransactionLimit.LIMIT);
	}

	SilentTransactions(Duration minSilence) {
		this.minSilence = minSilence;
	}

	/**
	 * The parameter of {@code silent-transaction.part.sql}.
	 */
	MapSqlParameterSource parameters() {
		return new MapSqlParameterSource("silent_ms", this.minSilence.toMillis());
	}

	/**
	 * Log each transaction once, and once more when a session begins to wait for it.
	 */
	public void log(JdbcTemplate jdbc) {
		List<Found> found = FIND_SILENT_TRANSACTIONS.query(jdbc,
				parameters().addValue("max_rows", MAX_LOGGED_TRANSACTIONS), Found::read);
		found.stream().filter((each) -> !this.logged.contains(each.sighting())).forEach(Found::log);
		this.logged = found.stream().map(Found::sighting).collect(Collectors.toSet());
	}

	private record Sighting(LockHolder holder, Instant transactionStart, boolean awaited) {

	}

	private record Found(Sighting sighting, String schema, long silentSeconds) {

		static Found read(ResultSet row, int index) throws SQLException {
			return new Found(new Sighting(LockHolder.read(row), SqlValues.instant(row, "xact_start"),
					row.getLong("waiters") > 0), row.getString("store"), row.getLong("silent_s"));
		}

		// No warning unless a session waits, because a correct application may well
		// enqueue a job and then call a slow system in the same transaction.
		void log() {
			boolean awaited = this.sighting.awaited();
			logger.atLevel((awaited) ? Level.WARN : Level.INFO)
				.log("The transaction of {} holds locks in schema '{}', and its client has been silent for {} s. {}. {}",
						this.sighting.holder(), this.schema, this.silentSeconds,
						(awaited) ? "Other sessions wait for it" : "Workers skip what it has locked",
						this.sighting.holder().advice());
		}

	}

}
