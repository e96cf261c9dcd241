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

	/** Printable ASCII, with a backslash before quotes and backslashes. */
	private static final String TEXT = "(?:[ !#-\\[\\]-~]|\\\\[\"\\\\])*+";

	/** The draft defines no parameters, and unknown ones are to be ignored. */
	private static final String PARAMETER = "; *+[a-z*][a-z0-9_.*-]*+(?:=(?:%?\"" + TEXT + "\"|[!#-+\\--:<-~]++))?+";

	private static final Pattern QUOTED = Pattern.compile("\"(" + TEXT + ")\"(?:" + PARAMETER + ")*+");

	/**
	 * Without a comma, which joins two headers, and a semicolon, which begins parameters.
	 */
	private static final Pattern BARE = Pattern.compile("[!#-+\\--:<-~]+");

	private IdempotencyKeyHeader() {
	}

	/**
	 * Read the header.
	 * @param values the value of each header of that name
	 * @throws IdempotencyKeyException if there is not exactly one key within its bounds
	 */
	static Idempotency read(List<String> values) throws IdempotencyKeyException {
		if (values.isEmpty()) {
			throw new IdempotencyKeyException(Problem.MISSING);
		}
		String value = (values.size() == 1) ? values.get(0).strip() : "";
		Matcher quoted = QUOTED.matcher(value);
		try {
			if (quoted.matches()) {
				return Idempotency.key(quoted.group(1).replaceAll("\\\\(.)", "$1"));
			}
			if (BARE.matcher(value).matches()) {
				return Idempotency.key(value);
			}
		}
		catch (InvalidRequestException ex) {
			// empty, blank or too long
		}
		throw new IdempotencyKeyException(Problem.MALFORMED);
	}

}
