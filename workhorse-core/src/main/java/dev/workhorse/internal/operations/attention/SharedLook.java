package dev.workhorse.internal.operations.attention;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.sql.SqlValues;
import dev.workhorse.internal.transaction.CallerTransaction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.CannotGetJdbcConnectionException;
import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Lets one node take an expensive look for all nodes. It holds no lock meanwhile, so a
 * node that dies or freezes delays the others by a few seconds at most. A node that
 * cannot share, as on a read-only database, looks by itself.
 *
 * @param <T> the type of the result, which is stored as JSON
 */
final class SharedLook<T> {

	private static final SqlStatement FIND_SHARED_LOOK = SqlStatement.load(SharedLook.class, "find-shared-look.sql");

	private static final SqlStatement BEGIN_SHARED_LOOK = SqlStatement.load(SharedLook.class, "begin-shared-look.sql");

	private static final SqlStatement STORE_SHARED_LOOK = SqlStatement.load(SharedLook.class, "store-shared-look.sql");

	private static final SqlStatement ABANDON_SHARED_LOOK = SqlStatement.load(SharedLook.class,
			"abandon-shared-look.sql");

	private static final long MIN_WAIT_MILLIS = 2_000;

	private static final long MAX_WAIT_MILLIS = 5_000;

	private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

	private static final Logger logger = LoggerFactory.getLogger(SharedLook.class);

	private static final ObjectMapper mapper = JsonMapper.builder().addModule(new JavaTimeModule()).build();

	private final CallerTransaction transaction;

	private final String name;

	private final TypeReference<T> type;

	/**
	 * Create a look.
	 * @param name its row; change it together with the JSON, so that releases do not mix
	 */
	SharedLook(CallerTransaction transaction, String name, TypeReference<T> type) {
		this.transaction = transaction;
		this.name = name;
		this.type = type;
	}

	/**
	 * Return a look that began less than {@code maxAge} before this call.
	 */
	Look<T> get(Duration maxAge, Supplier<T> read) {
		// A caller that needs young results cannot wait for long.
		long maxWait = Math.max(MIN_WAIT_MILLIS, Math.min(maxAge.toMillis(), MAX_WAIT_MILLIS));
		long start = System.nanoTime();
		long waited = 0;
		Optional<Instant> begunAt = Optional.empty();
		try {
			while (begunAt.isEmpty() && waited <= maxWait && !Thread.currentThread().isInterrupted()) {
				Optional<Look<T>> stored = find(maxAge.toMillis() + waited);
				if (stored.isPresent()) {
					return stored.get();
				}
				begunAt = begin(Math.min(maxAge.toMillis() + waited, maxWait));
				if (begunAt.isEmpty()) {
					LockSupport.parkNanos(POLL_INTERVAL.toNanos());
					waited = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
				}
			}
		}
		catch (CannotGetJdbcConnectionException ex) {
			throw ex;
		}
		catch (DataAccessException | JsonProcessingException ex) {
			logger.debug("Could not use the other nodes' look at the issues", ex);
		}
		return begunAt.map((at) -> takeForAll(read, at)).orElseGet(() -> Look.take(read));
	}

	private Optional<Look<T>> find(long maxAgeMillis) throws JsonProcessingException {
		Look<List<Stored>> query = Look
			.take(() -> this.transaction.query(FIND_SHARED_LOOK, values().addValue("max_age_ms", maxAgeMillis),
					(row, index) -> new Stored(row.getString("content"), Duration.ofMillis(row.getLong("age_ms")))));
		if (query.value().isEmpty()) {
			return Optional.empty();
		}
		Stored stored = query.value().get(0);
		return Optional.of(new Look<>(mapper.readValue(stored.content(), this.type),
				query.takenAt().minus(stored.age()), query.takenAtNanos() - stored.age().toNanos()));
	}

	// The statements are sent as queries, because a write would wake an idle store.
	private Optional<Instant> begin(long patienceMillis) {
		return this.transaction
			.query(BEGIN_SHARED_LOOK, values().addValue("patience_ms", patienceMillis),
					(row, index) -> SqlValues.instant(row, "begun_at"))
			.stream()
			.findFirst();
	}

	private Look<T> takeForAll(Supplier<T> read, Instant begunAt) {
		try {
			Look<T> look = Look.take(read);
			finish(STORE_SHARED_LOOK, begunAt, look.value());
			return look;
		}
		catch (RuntimeException ex) {
			finish(ABANDON_SHARED_LOOK, begunAt, null);
			throw ex;
		}
	}

	private void finish(SqlStatement statement, Instant begunAt, @Nullable T content) {
		try {
			this.transaction.query(statement, values().addValue("begun_at", SqlValues.utc(begunAt))
				.addValue("content", mapper.writeValueAsString(content)), (row, index) -> true);
		}
		catch (DataAccessException | JsonProcessingException ex) {
			logger.debug("Could not share a look at the issues", ex);
		}
	}

	private MapSqlParameterSource values() {
		return new MapSqlParameterSource("name", this.name);
	}

	private record Stored(String content, Duration age) {
	}

}
