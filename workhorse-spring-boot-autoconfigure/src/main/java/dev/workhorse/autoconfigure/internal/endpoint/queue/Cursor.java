package dev.workhorse.autoconfigure.internal.endpoint.queue;

import java.time.DateTimeException;
import java.time.Instant;
import java.util.Comparator;
import java.util.UUID;

import dev.workhorse.autoconfigure.internal.endpoint.route.Parameters;
import dev.workhorse.autoconfigure.internal.endpoint.route.Refusal;
import org.jspecify.annotations.Nullable;

/**
 * A position in a list of pauses or overrides. It reveals no key, and stays valid when
 * its entry ends.
 *
 * @param at when the entry was made
 * @param id its id
 */
record Cursor(Instant at, UUID id) {

	static final Comparator<Cursor> LATEST_FIRST = Comparator.comparing(Cursor::at)
		.thenComparing(Cursor::id)
		.reversed();

	static @Nullable Cursor parse(@Nullable String text) {
		if (text == null) {
			return null;
		}
		int separator = text.indexOf('_');
		try {
			return new Cursor(Instant.parse(text.substring(0, Math.max(0, separator))),
					UUID.fromString(text.substring(separator + 1)));
		}
		catch (DateTimeException | IllegalArgumentException ex) {
			throw Refusal.of(Parameters.PAGE_CURSOR.name(), "must be the 'next' of an earlier page");
		}
	}

	String text() {
		return this.at + "_" + this.id;
	}

}
