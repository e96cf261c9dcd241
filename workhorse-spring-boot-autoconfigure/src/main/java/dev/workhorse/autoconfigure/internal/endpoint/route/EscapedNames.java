package dev.workhorse.autoconfigure.internal.endpoint.route;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Reads names that browsers or web servers do not let through in a path, even if they are
 * percent-encoded. The name {@code acme/report} arrives as
 * {@code acme~2Freport?escapedName=true}. Without that parameter, a tilde is just part of
 * the name. The page's {@code api.js} is the counterpart.
 * <p>
 * The name stays in the path, and only one spelling of it is accepted, so that escapes
 * cannot bypass an access rule for a path such as {@code /new-jobs/payout*}. A name that
 * only a firewall refuses, such as {@code 100%}, cannot be escaped: without that firewall
 * it has a path, which a rule may guard.
 */
final class EscapedNames {

	private static final String PARAMETER = "escapedName";

	private static final int NAME_SEGMENT = RouteTable.SELECTORS.indexOf("name");

	private static final Pattern HAS_NO_PATH = Pattern.compile("[/\\\\]|\\A\\.\\.?\\z");

	private static final Pattern REFUSED_IN_PATH = Pattern.compile("[/\\\\%;\\r\\n\\u2028\\u2029]|\\A\\.\\.?\\z");

	private static final HexFormat ESCAPES = HexFormat.of().withPrefix("~").withUpperCase();

	private EscapedNames() {
	}

	/**
	 * Return the call with the real name in its path.
	 */
	static Call resolve(Call call) {
		String escaped = call.argumentAsText(PARAMETER);
		if (escaped == null || call.path().size() <= NAME_SEGMENT) {
			return call;
		}
		if (!escaped.equals("true")) {
			throw Refusal.of(PARAMETER, "must be true, or left out");
		}
		List<String> path = new ArrayList<>(call.path());
		path.set(NAME_SEGMENT, unescape(path.get(NAME_SEGMENT)));
		return call.withoutArgument(PARAMETER).withPath(path);
	}

	private static String unescape(String segment) {
		String name = decode(segment);
		if (!HAS_NO_PATH.matcher(name).find()) {
			throw Refusal.of(PARAMETER, "is not for this name; leave it out, and write '%s'".formatted(name));
		}
		String canonical = escape(name);
		if (!canonical.equals(segment)) {
			throw Refusal.of("name", "must be escaped as '%s'".formatted(canonical));
		}
		return name;
	}

	private static String decode(String segment) {
		try {
			return URLDecoder.decode(segment.replace("+", "%2B").replace('~', '%'), StandardCharsets.UTF_8);
		}
		catch (IllegalArgumentException ex) {
			throw Refusal.of("name", "has an invalid escape; write ~ as ~7E, and % as ~25");
		}
	}

	private static String escape(String name) {
		return REFUSED_IN_PATH.matcher(name.replace("~", "~7E"))
			.replaceAll((refused) -> ESCAPES.formatHex(refused.group().getBytes(StandardCharsets.UTF_8)));
	}

}
