package dev.workhorse.internal.sql;

import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

/**
 * Makes a text from application code, such as an exception's message, fit into
 * {@code jsonb}.
 */
public final class StorableText {

	/** Matches the characters that PostgreSQL rejects: NUL, and unpaired surrogates. */
	private static final Pattern UNSTORABLE = Pattern.compile("[\\x00\\p{Cs}]");

	private StorableText() {
	}

	public static @Nullable String of(@Nullable String text, int maxLength) {
		if (text == null) {
			return null;
		}
		String bounded = (text.length() > maxLength) ? text.substring(0, maxLength) + "…" : text;
		return UNSTORABLE.matcher(bounded).replaceAll("\uFFFD");
	}

}
