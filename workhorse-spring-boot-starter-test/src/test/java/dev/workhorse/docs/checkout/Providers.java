package dev.workhorse.docs.checkout;

import java.util.UUID;

/**
 * The outside services of {@link Checkout}. Each call takes an idempotency key.
 */
interface Providers {

	interface Payments {

		String charge(UUID key, long cents);

		String refund(UUID key, String charge);

	}

	interface Carrier {

		String book(UUID key, long orderId);

	}

}
