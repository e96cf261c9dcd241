package dev.workhorse.conductor;

import java.time.Duration;

import dev.workhorse.Bounds;

/**
 * The fixed time slots by which {@link Conductor} throttles or debounces requests. Each
 * slot begins at a multiple of its length counted from 1970-01-01T00:00:00Z by the
 * database's clock. Slots of different lengths are independent.
 *
 * @param use whether the slots throttle or debounce
 * @param length the length, 1 second to 365 days in whole seconds
 */
public record Slot(Use use, Duration length) {

	/**
	 * Create a definition of fixed time slots.
	 * @param use what the slot is used for
	 * @param length 1 second to 365 days in whole seconds
	 * @throws dev.workhorse.InvalidRequestException if the length is out of bounds
	 */
	public Slot {
		Bounds.slot((use == Use.THROTTLE) ? "throttle" : "debounce", length);
	}

	/**
	 * Whether time slots throttle or debounce requests.
	 */
	public enum Use {

		/**
		 * The first request in a time slot runs, and later requests in that slot are
		 * dropped.
		 */
		THROTTLE,

		/** The last request in a time slot runs, when the next slot begins. */
		DEBOUNCE

	}

}
