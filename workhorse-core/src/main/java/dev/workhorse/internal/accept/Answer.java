package dev.workhorse.internal.accept;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Objects;
import java.util.UUID;

import org.jspecify.annotations.Nullable;

/**
 * A statement's result for one enqueue request. Both components are {@code null} if the
 * job that has the request's key has just changed or is locked, so that the request must
 * be retried.
 *
 * @param decision the decision, {@code null} if the statement could not decide
 * @param keyOwner the job that has the key, if the hash of its stored request differs, so
 * that the caller must compare the two requests field by field
 */
record Answer(@Nullable Decision decision, @Nullable UUID keyOwner) {

	static final Answer NONE = new Answer(null, null);

	static Answer of(Decision decision) {
		return new Answer(decision, null);
	}

	/**
	 * Compare a request with the job that holds its idempotency or throttle key.
	 */
	static Answer compareWithOwner(JobRequest request, ResultSet row) throws SQLException {
		UUID keyOwner = row.getObject("job_id", UUID.class);
		boolean same = Arrays.equals(row.getBytes("key_fingerprint"),
				Objects.requireNonNull(request.content()).fingerprint());
		return (same) ? of(Objects.requireNonNull(request.key()).decisionForDuplicate(keyOwner))
				: new Answer(null, keyOwner);
	}

}
