package dev.workhorse.docs.agent;

import java.util.LinkedHashMap;
import java.util.Map;

import dev.workhorse.test.CrashPoint;

/**
 * A fake that drops a repeated refund, and refuses one above its limit.
 */
class Shop {

	final Map<String, Long> refunds = new LinkedHashMap<>();

	long limit;

	boolean losesNextResponse;

	Runnable whileTracking;

	void reset() {
		this.refunds.clear();
		this.limit = 2000;
		this.losesNextResponse = false;
		this.whileTracking = () -> {
		};
	}

	String track(long order) {
		this.whileTracking.run();
		return "Order " + order + " is lost";
	}

	String refund(String key, long order, long cents) {
		CrashPoint.reach("before the refund");
		if (cents > this.limit) {
			throw new RefusedException("The amount is too high");
		}
		this.refunds.putIfAbsent(key, cents);
		if (this.losesNextResponse) {
			this.losesNextResponse = false;
			throw new IllegalStateException("Read timed out");
		}
		return "Refunded " + cents + " for order " + order;
	}

	boolean isDisputed(long order) {
		return order == 13;
	}

}
