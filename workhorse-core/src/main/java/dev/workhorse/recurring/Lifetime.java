package dev.workhorse.recurring;

import java.time.Instant;

import dev.workhorse.InvalidRequestException;
import org.jspecify.annotations.Nullable;

/**
 * The period in which a recurring job has planned runs. Both bounds are inclusive.
 *
 * @param from no run is planned before it, {@code null} for no start
 * @param until no run is planned after it, {@code null} for no end
 */
record Lifetime(@Nullable Instant from, @Nullable Instant until) {

	static final Lifetime ENDLESS = new Lifetime(null, null);

	Lifetime {
		if (from != null && until != null && until.isBefore(from)) {
			throw new InvalidRequestException("until", "at or after 'from' (%s)".formatted(from), until.toString());
		}
	}

	boolean endsBefore(Instant time) {
		return this.until != null && this.until.isBefore(time);
	}

	@Override
	public String toString() {
		return ((this.from != null) ? " from " + this.from : "") + ((this.until != null) ? " until " + this.until : "");
	}

}
