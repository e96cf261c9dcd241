package dev.workhorse.internal.api;

import java.time.Duration;

import dev.workhorse.conductor.Conductor;

/**
 * Divides time into consecutive intervals of equal length (slots), such as whole minutes,
 * in which {@link Conductor} throttles or debounces requests. Each slot begins at a
 * multiple of its length counted from 1970-01-01T00:00:00Z by the database's clock. Slots
 * of different lengths are independent.
 *
 * @param use whether the slots throttle or debounce
 * @param length the length, 1 second to 365 days in whole seconds
 */
public record Slot(Use use, Duration length) {

	/**
	 * Divide time into consecutive intervals of equal length (slots).
	 * @param use whether to throttle or to debounce the requests of each interval
	 * @param length 1 second to 365 days in whole seconds
	 * @throws dev.workhorse.InvalidRequestException if the length is out of bounds
	 */
	public Slot {
		Bounds.slot((use == Use.THROTTLE) ? "throttle" : "debounce", length);
	}

	/**
	 * Whether the first request (throttle) or the last request (debounce) of each fixed
	 * time interval runs.
	 */
	public enum Use {

		/**
		 * The first request in each fixed time interval runs, and later requests in that
		 * interval are dropped.
		 */
		THROTTLE,

		/**
		 * The last request in each fixed time interval runs, when that interval ends.
		 */
		DEBOUNCE

	}

}
