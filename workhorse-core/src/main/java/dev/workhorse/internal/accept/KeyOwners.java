package dev.workhorse.internal.accept;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

import dev.workhorse.internal.api.Labeled;
import dev.workhorse.internal.job.JobDefinition;
import dev.workhorse.internal.json.JsonCanonicalizer;
import dev.workhorse.internal.sql.SqlArrays;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.transaction.Session;
import dev.workhorse.observation.RequestOutcome;
import org.jspecify.annotations.Nullable;

import org.springframework.dao.support.DataAccessUtils;
import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Reads the jobs that own the keys of enqueue requests, without locking them.
 */
final class KeyOwners {

	private static final SqlStatement FIND_HOLDER = SqlStatement.load(KeyOwners.class, "find-holder.sql");

	private static final SqlStatement FIND_UNFINISHED_HOLDER = SqlStatement.load(KeyOwners.class,
			"find-unfinished-holder.sql");

	private static final SqlStatement FIND_REPLACEABLE_HOLDER = SqlStatement.load(KeyOwners.class,
			"find-replaceable-holder.sql");

	private static final SqlStatement FIND_REQUESTS = SqlStatement.load(KeyOwners.class, "find-requests.sql");

	/**
	 * Canonicalizes stored payloads. It has no size limit, because a stored payload may
	 * have been accepted while the limit was higher.
	 */
	private static final JsonCanonicalizer STORED_PAYLOAD_CANONICALIZER = new JsonCanonicalizer("payload",
			Integer.MAX_VALUE);

	private KeyOwners() {
	}

	/**
	 * Read the state of a request's key. A key that is held until its job ends looks
	 * lapsed to a request whose key has a fixed lifetime, and the other way round;
	 * {@link PostgresRequests#decideTakenKeys} then finds the conflict.
	 */
	static Lookup lookUp(Session session, JobRequest request) {
		if (request.key() == null) {
			return Lookup.FREE;
		}
		Lookup found = DataAccessUtils.singleResult(session.jdbc()
			.query(lookupFor(request.key()), RequestColumn.parameters(request), (row, index) -> read(request, row)));
		return (found != null) ? found : Lookup.FREE;
	}

	private static SqlStatement lookupFor(RequestKey key) {
		if (key.isWhileUnfinished()) {
			return FIND_UNFINISHED_HOLDER;
		}
		return (key.rejectsDifferingRequests()) ? FIND_HOLDER : FIND_REPLACEABLE_HOLDER;
	}

	private static Lookup read(JobRequest request, ResultSet row) throws SQLException {
		KeyState state = Labeled.of(KeyState.class, row.getString("state"));
		if (state != KeyState.HELD) {
			return new Lookup(state, null);
		}
		return new Lookup(state,
				(Objects.requireNonNull(request.key()).rejectsDifferingRequests())
						? Answer.compareWithOwner(request, row)
						: Answer.of(new Decision(RequestOutcome.THROTTLED, row.getObject("job_id", UUID.class), null)));
	}

	/**
	 * Read the stored requests of the jobs that own keys, by job id.
	 */
	static Map<UUID, JobRequest> findRequests(Session session, List<UUID> keyOwners) {
		Map<UUID, JobRequest> found = new HashMap<>();
		if (!keyOwners.isEmpty()) {
			session.jdbc()
				.forEachRow(FIND_REQUESTS, new MapSqlParameterSource("ids", SqlArrays.uuid(keyOwners)),
						(row) -> found.put(row.getObject("id", UUID.class), storedRequest(row)));
		}
		return found;
	}

	private static JobRequest storedRequest(ResultSet row) throws SQLException {
		JobDefinition job = JobDefinition.of(row);
		RequestContent content = (row.getBoolean("erased")) ? null
				: new RequestContent(job, STORED_PAYLOAD_CANONICALIZER, row.getString("key_mode"),
						row.getLong("key_window_ms"), row.getBoolean("older"));
		return new JobRequest(row.getObject("id", UUID.class), job, null, content, null, null);
	}

	/**
	 * The result of looking up a key.
	 *
	 * @param state the key's state
	 * @param answer the request's result if the key is held, otherwise {@code null}
	 */
	record Lookup(KeyState state, @Nullable Answer answer) {

		private static final Lookup FREE = new Lookup(KeyState.FREE, null);

	}

}
