package dev.workhorse.internal.operations.start;

import java.util.Objects;

import dev.workhorse.internal.api.PayloadType;
import dev.workhorse.internal.job.PreparedPayload;
import org.jspecify.annotations.Nullable;

/**
 * The payload of a job that an operator starts or copies.
 *
 * @param value the payload as the handler's class
 * @param json the JSON to store if the class would not write all of it again
 * @param unedited for a copy, its original's payload, if that can be read
 */
record EnteredPayload(@Nullable Object value, @Nullable String json, @Nullable Object unedited) {

	PreparedPayload forNewJob(StartOptions options) {
		String entered = options.concurrencyKey();
		return withKey((entered != null) ? entered : PayloadType.concurrencyKey(this.value));
	}

	/**
	 * Keep the original's concurrency key, which may come from the resolver or an event,
	 * unless the operator has edited the payload's. A key that was an option always
	 * stays.
	 */
	PreparedPayload forCopyOf(Original original) {
		String inherited = original.inheritance().concurrencyKey();
		if (original.concurrencyKeyWasOption()) {
			return withKey(inherited);
		}
		String declared = PayloadType.concurrencyKey(this.value);
		return withKey((inherited != null && isUnedited(declared)) ? inherited : declared);
	}

	private boolean isUnedited(@Nullable String declared) {
		try {
			return Objects.equals(declared, PayloadType.concurrencyKey(this.unedited));
		}
		catch (RuntimeException ex) {
			// The original's payload gives no valid key, so the operator has corrected
			// it.
			return false;
		}
	}

	private PreparedPayload withKey(@Nullable String concurrencyKey) {
		return new PreparedPayload(this.value, this.json, concurrencyKey);
	}

}
