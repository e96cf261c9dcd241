package dev.workhorse.internal.sql;

import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Rewrites SQL text without changing its string literals. A dollar-quoted body is treated
 * as code.
 */
public final class SqlText {

	// The lookahead only saves time: most characters fail there, before the alternatives.
	private static final Pattern COMMENT_OR_STRING = Pattern
		.compile("(?=[-'eE])(?:--[^\n]*|\\b[eE]'(?:[^'\\\\]|\\\\.|'')*+'|'[^']*')");

	private SqlText() {
	}

	public static String withoutComments(String sql) {
		return COMMENT_OR_STRING.matcher(sql)
			.replaceAll((match) -> match.group().startsWith("--") ? "" : Matcher.quoteReplacement(match.group()));
	}

	/**
	 * Split SQL at the semicolons outside of string literals and comments.
	 */
	public static List<String> statements(String sql) {
		return List.of(rewriteCode(sql, (code) -> code.replace(';', '\0')).split("\0"));
	}

	/**
	 * Rewrite each stretch of code between strings and comments, in order.
	 */
	public static String rewriteCode(String sql, UnaryOperator<String> rewrite) {
		StringBuilder result = new StringBuilder();
		Matcher kept = COMMENT_OR_STRING.matcher(sql);
		int start = 0;
		while (kept.find()) {
			result.append(rewrite.apply(sql.substring(start, kept.start()))).append(kept.group());
			start = kept.end();
		}
		return result.append(rewrite.apply(sql.substring(start))).toString();
	}

}
