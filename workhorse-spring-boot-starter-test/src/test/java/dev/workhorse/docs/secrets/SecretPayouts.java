package dev.workhorse.docs.secrets;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;

import dev.workhorse.JobKey;
import dev.workhorse.JobType;
import dev.workhorse.handler.EventMatch;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.handler.PermanentFailureException;

/**
 * Handlers that keep a secret in each place where a job stores values.
 */
class SecretPayouts {

	final Map<UUID, String> transfers = new HashMap<>();

	// tag::payout[]
	@JobType("payout.send")
	record Payout(@JobKey long id, Secret iban) {
	}

	@JobHandler
	void send(Payout payout, JobContext job) {
		transfer(job.jobId(), payout.iban().value());
	}
	// end::payout[]

	@JobHandler("account.open")
	Secret open(JobContext job) {
		Secret account = job.effect("account", Secret.class, () -> new Secret("plain account"));
		job.sleep("review", Duration.ofHours(1));
		Confirmation confirmation = job.awaitSignal("confirm", Confirmation.class, Duration.ofDays(1));
		return new Secret(account.value() + ", " + confirmation.code().value());
	}

	@JobHandler("account.close")
	Secret close(JobContext job) {
		Confirmation asked = new Confirmation(new Secret("plain question"));
		return job.ask("confirm", asked, Confirmation.class, Duration.ofDays(1)).code();
	}

	@JobHandler("account.check")
	void check(Secret iban, JobContext job) {
		job.log("Checking " + iban + ", which is " + iban.value());
		throw new PermanentFailureException("No account " + iban.value());
	}

	@JobHandler("payout.untyped")
	void sendUntyped(Map<String, Object> payout, JobContext job) {
		transfer(job.jobId(), (String) payout.get("iban"));
	}

	@JobHandler("payout.await")
	void awaitBooking(long id, JobContext job) {
		job.awaitEvent("by id", EventMatch.of("booked").where("/id", id), Payout.class, Duration.ofDays(1));
	}

	@JobHandler("account.await")
	void awaitAccount(Secret iban, JobContext job) {
		job.awaitEvent("by secret", EventMatch.of("booked").where("/iban", iban), Payout.class, Duration.ofDays(1));
	}

	@JobHandler("payout.refused")
	Secret sendToClosedAccount(Secret iban, JobContext job) {
		try {
			return job.effect("send", Secret.class, () -> {
				throw new ClosedAccountException(new Payout(7, iban));
			});
		}
		catch (ClosedAccountException ex) {
			job.sleep("review", Duration.ofHours(1));
			return new Secret(ex.payout.iban().value() + ", " + ((Secret) ex.details.get("iban")).value());
		}
	}

	private void transfer(UUID idempotencyKey, String iban) {
		this.transfers.putIfAbsent(idempotencyKey, iban);
	}

	record Confirmation(Secret code) {
	}

	@SuppressWarnings("serial")
	static class ClosedAccountException extends RuntimeException {

		private final Payout payout;

		private final Map<String, Object> details;

		ClosedAccountException(Payout payout) {
			super("Cannot send " + payout);
			this.payout = payout;
			this.details = Map.of("iban", payout.iban());
		}

	}

}
