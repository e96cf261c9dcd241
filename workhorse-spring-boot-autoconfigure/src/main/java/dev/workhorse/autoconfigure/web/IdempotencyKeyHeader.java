package dev.workhorse.autoconfigure.web;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import dev.workhorse.Idempotency;
import dev.workhorse.InvalidRequestException;

/**
 * The syntax of the {@code Idempotency-Key} header: a string in quotes, as in structured
 * fields (RFC 9651), or without them, as many clients send it. Both are the same key.
 */
final class IdempotencyKeyHeader {

	static final String NAME = "Idempotency-Key";

	/**
	 * Matches the content of a quoted string: printable ASCII, in which quotes and
	 * backslashes are escaped with a backslash.
	 */
	private static final String QUOTED_CONTENT = "(?:[ !#-\\[\\]-~]|\\\\[\"\\\\])*+";

	/**
	 * Matches a parameter after the key, such as {@code ;a=1}. The IETF draft defines no
	 * parameters, and unknown ones must be ignored.
	 */
	private static final String PARAMETER = "; *+[a-z*][a-z0-9_.*-]*+(?:=(?:%?\"" + QUOTED_CONTENT
			+ "\"|[!#-+\\--:<-~]++))?+";

	private static final Pattern QUOTED_KEY = Pattern.compile("\"(" + QUOTED_CONTENT + ")\"(?:" + PARAMETER + ")*+");

	/**
	 * Matches an unquoted key. It cannot contain a comma, which would join two headers,
	 * or a semicolon, which would begin a parameter.
	 */
	private static final Pattern UNQUOTED_KEY = Pattern.compile("[!#-+\\--:<-~]+");

	private IdempotencyKeyHeader() {
	}

	/**
	 * Read the header.
	 * @param values the value of each header of that name
	 * @throws IdempotencyKeyException if there is not exactly one key within its bounds
	 */
	static Idempotency read(List<String> values) throws IdempotencyKeyException {
		if (values.isEmpty()) {
			throw new IdempotencyKeyException(IdempotencyKeyProblem.MISSING);
		}
		String value = (values.size() == 1) ? values.get(0).strip() : "";
		Matcher quoted = QUOTED_KEY.matcher(value);
		try {
			if (quoted.matches()) {
				return Idempotency.key(quoted.group(1).replaceAll("\\\\(.)", "$1"));
			}
			if (UNQUOTED_KEY.matcher(value).matches()) {
				return Idempotency.key(value);
			}
		}
		catch (InvalidRequestException ex) {
			// The key is empty, blank or too long, which is reported below as a malformed
			// header.
		}
		throw new IdempotencyKeyException(IdempotencyKeyProblem.MALFORMED);
	}

}
