package dev.workhorse.internal.key;

import java.sql.Types;
import java.util.Arrays;

import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.transaction.CallerTransaction;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Identifies the secret that a stored key was hashed with. Each key is stored with a tag,
 * which is the first bytes of a hash derived from the secret (its check value).
 */
final class SecretTags {

	private static final SqlStatement FIND_UNKNOWN_TAG = SqlStatement.load(SecretTags.class, "find-unknown-tag.sql");

	private static final int TAG_BYTES = 4;

	private SecretTags() {
	}

	/**
	 * Return the tag that identifies a secret: the first bytes of a hash derived from it.
	 */
	static byte[] of(byte[] checkValue) {
		return Arrays.copyOf(checkValue, TAG_BYTES);
	}

	/**
	 * Refuse a schema that has keys hashed with an unknown secret. Repeats of those
	 * requests would be accepted as new.
	 * @param tag the tag of this node's secret
	 */
	static void requireKnown(CallerTransaction transaction, byte[] tag) {
		MapSqlParameterSource values = new MapSqlParameterSource().addValue("tag", tag, Types.BINARY);
		if (!transaction.query(FIND_UNKNOWN_TAG, values, (row, index) -> true).isEmpty()) {
			throw new KeySecretException(
					("Schema '%1$s' has keys that were hashed with another secret, so their repeats would be "
							+ "accepted as new. This happens when data is loaded without the table key_secret. Stop all nodes, replace the row "
							+ "in %1$s.key_secret with the one from the source, and use the source's workhorse.keys.pepper. "
							+ "To forget those keys instead, run \"update %1$s.key_secret set known_tags = null\"")
						.formatted(transaction.jdbc().schema()));
		}
	}

}
