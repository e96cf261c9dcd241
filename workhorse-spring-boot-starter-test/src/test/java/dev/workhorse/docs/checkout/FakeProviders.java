package dev.workhorse.docs.checkout;

import java.util.HashMap;
import java.util.Map;
import java.util.UUID;

import dev.workhorse.handler.PermanentFailureException;
import dev.workhorse.test.CrashPoint;

// tag::fake[]
class FakeProviders implements Providers.Payments, Providers.Carrier {

	final Map<UUID, Long> charges = new HashMap<>();

	// end::fake[]

	final Map<UUID, String> refunds = new HashMap<>();

	final Map<UUID, Long> parcels = new HashMap<>();

	// tag::fake[]
	@Override
	public String charge(UUID key, long cents) {
		CrashPoint.reach("before the charge");
		this.charges.putIfAbsent(key, cents); // a repeat with this key charges nothing
		return "charge-" + key; // and gets the same answer
	}
	// end::fake[]

	@Override
	public String refund(UUID key, String charge) {
		CrashPoint.reach("before the refund");
		this.refunds.putIfAbsent(key, charge);
		return "refund-" + key;
	}

	@Override
	public String book(UUID key, long orderId) {
		CrashPoint.reach("before the booking");
		if (orderId < 0) {
			throw new PermanentFailureException("No such address");
		}
		this.parcels.putIfAbsent(key, orderId);
		return "parcel-" + key;
	}

	void clear() {
		this.charges.clear();
		this.refunds.clear();
		this.parcels.clear();
	}
	// tag::fake[]

}
// end::fake[]
