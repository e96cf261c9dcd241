package dev.workhorse.internal.key;

import java.sql.Types;
import java.util.function.Consumer;

import dev.workhorse.internal.sql.SchemaJdbc;
import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Lets a statement check that the schema still has the secret that a key was hashed with.
 * After a restore it may not, and a repeat would look new. Such a statement then stores
 * nothing, and {@link #verify} refuses the request.
 */
public final class SecretCheck {

	/**
	 * For requests without a key, and for a secret that is not bound to the schema yet.
	 */
	public static final SecretCheck NONE = new SecretCheck(null, (jdbc) -> {
	});

	/**
	 * Earlier rounds are repeated because of ordinary races, which should cost no
	 * statement.
	 */
	private static final int FIRST_VERIFIED_ROUND = 2;

	private final byte @Nullable [] value;

	private final Consumer<SchemaJdbc> verification;

	SecretCheck(byte @Nullable [] value, Consumer<SchemaJdbc> verification) {
		this.value = value;
		this.verification = verification;
	}

	public MapSqlParameterSource addTo(MapSqlParameterSource values) {
		return values.addValue("secret_check", this.value, Types.BINARY);
	}

	/**
	 * Find out whether a replaced secret is why a request stays undecided.
	 * @throws KeySecretException if it is
	 */
	public void verify(SchemaJdbc jdbc, int round) {
		if (round >= FIRST_VERIFIED_ROUND) {
			this.verification.accept(jdbc);
		}
	}

}
