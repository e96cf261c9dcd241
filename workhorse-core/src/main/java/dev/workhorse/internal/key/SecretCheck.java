package dev.workhorse.internal.key;

import java.sql.Types;
import java.util.function.Consumer;

import dev.workhorse.internal.sql.SchemaJdbc;
import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Lets a statement check that the schema still has the secret that a key was hashed with.
 * After a restore the secret may differ, and a repeated request would look new. The
 * statement then stores nothing, and {@link #verify} refuses the request.
 */
public final class SecretCheck {

	/**
	 * Checks nothing. Used for requests without a key, and while the schema has not yet
	 * recorded which secret its keys are hashed with.
	 */
	public static final SecretCheck NONE = new SecretCheck(null, (jdbc) -> {
	});

	/**
	 * The iteration of a request's retry loop from which the secret is verified. The
	 * first iterations are usually caused by ordinary races with other requests, and
	 * should not cost an extra query.
	 */
	private static final int FIRST_ITERATION_TO_VERIFY = 2;

	private final byte @Nullable [] value;

	private final Consumer<SchemaJdbc> secretUnchangedCheck;

	SecretCheck(byte @Nullable [] value, Consumer<SchemaJdbc> verification) {
		this.value = value;
		this.secretUnchangedCheck = verification;
	}

	/**
	 * Add the SQL parameter by which a statement checks that the secret for hashing keys
	 * is unchanged.
	 */
	public MapSqlParameterSource addTo(MapSqlParameterSource values) {
		return values.addValue("secret_check", this.value, Types.BINARY);
	}

	/**
	 * Check whether a request's statement keeps returning no outcome because the secret
	 * for hashing keys was replaced in the schema. Does nothing in the first iterations
	 * (rounds) of the request's retry loop.
	 * @throws KeySecretException if the secret was replaced
	 */
	public void verify(SchemaJdbc jdbc, int round) {
		if (round >= FIRST_ITERATION_TO_VERIFY) {
			this.secretUnchangedCheck.accept(jdbc);
		}
	}

}
