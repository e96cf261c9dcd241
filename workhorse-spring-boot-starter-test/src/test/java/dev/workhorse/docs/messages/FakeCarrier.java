package dev.workhorse.docs.messages;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import dev.workhorse.test.CrashPoint;

/**
 * A carrier that books once for each order.
 */
class FakeCarrier {

	final Map<Long, String> bookings = new ConcurrentHashMap<>();

	String book(long orderId, String payment, String parcel) {
		CrashPoint.reach("before the booking");
		return this.bookings.computeIfAbsent(orderId, (unknown) -> payment + " " + parcel);
	}

}
