package dev.workhorse.docs.steps;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;

import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobHandler;

/**
 * The manual's handlers that catch a step's failure, or change while jobs wait.
 */
class OrderSteps {

	final List<String> calls = new ArrayList<>();

	private final Set<String> keys = new HashSet<>();

	boolean refusesCard;

	boolean runsFirstVersion;

	// tag::fallback[]
	@JobHandler("order.pay")
	void pay(String order, JobContext job) {
		try {
			job.effect("card", String.class, () -> chargeCard(job.jobId(), order));
		}
		catch (CardRefusedException ex) {
			job.effect("invoice", String.class, () -> sendInvoice(job.jobId(), order));
		}
		job.sleep("cooling-off", Duration.ofDays(14));
		job.effect("ship", String.class, () -> ship(job.jobId(), order));
	}
	// end::fallback[]

	@JobHandler("order.ship")
	void checkAndShip(String order, JobContext job) {
		if (this.runsFirstVersion) {
			job.sleep("cooling-off", Duration.ofDays(14));
			return;
		}
		// tag::changed[]
		if (job.changed("added fraud check")) {
			job.effect("fraud check", String.class, () -> checkFraud(job.jobId(), order));
		}
		job.sleep("cooling-off", Duration.ofDays(14));
		// end::changed[]
		job.effect("ship", String.class, () -> ship(job.jobId(), order));
	}

	@JobHandler("order.pay-after-upgrade")
	void payAfterUpgrade(String order, JobContext job) {
		if (this.runsFirstVersion) {
			// This is what 0.12.0 has stored after a refusal.
			job.effect("invoice", String.class, () -> sendInvoice(job.jobId(), order));
			job.sleep("cooling-off", Duration.ofDays(14));
		}
		// tag::upgrade[]
		boolean hadPassed = !job.changed("failures are stored");
		if (hadPassed) {
			job.stepsInAnyOrder();
		}
		try {
			job.effect("card", String.class, () -> {
				if (hadPassed) {
					throw new CardRefusedException(); // it has no value, so it had failed
				}
				return chargeCard(job.jobId(), order);
			});
		}
		catch (CardRefusedException ex) {
			job.effect("invoice", String.class, () -> sendInvoice(job.jobId(), order));
		}
		// end::upgrade[]
		job.sleep("cooling-off", Duration.ofDays(14));
		job.sleep("until picked", Duration.ofHours(1));
		job.effect("ship", String.class, () -> ship(job.jobId(), order));
	}

	private String chargeCard(UUID key, String order) {
		if (this.refusesCard) {
			this.refusesCard = false;
			throw new CardRefusedException();
		}
		return call(key, "charge " + order);
	}

	private String sendInvoice(UUID key, String order) {
		return call(key, "invoice " + order);
	}

	private String checkFraud(UUID key, String order) {
		return call(key, "check " + order);
	}

	private String ship(UUID key, String order) {
		return call(key, "ship " + order);
	}

	private String call(UUID key, String call) {
		if (this.keys.add(key + call)) {
			this.calls.add(call);
		}
		return call;
	}

	static final class CardRefusedException extends RuntimeException {

	}

}
