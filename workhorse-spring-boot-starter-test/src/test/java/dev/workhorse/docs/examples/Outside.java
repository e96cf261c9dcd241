package dev.workhorse.docs.examples;

import java.math.BigDecimal;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;

import dev.workhorse.test.CrashPoint;

/**
 * The other systems that the examples call. They drop a call whose key they know.
 */
class Outside implements Payments, Shipments.Broker {

	private final Map<Object, String> calls = new LinkedHashMap<>();

	String call(Object key, String what) {
		CrashPoint.reach("before " + what);
		return this.calls.computeIfAbsent(key, (unknown) -> what);
	}

	Collection<String> calls() {
		return this.calls.values();
	}

	@Override
	public InvoiceHandlers.Receipt charge(UUID idempotencyKey, BigDecimal amount) {
		return new InvoiceHandlers.Receipt(call(idempotencyKey, "charge " + amount));
	}

	@Override
	public void refund(UUID idempotencyKey, BigDecimal amount) {
		call(idempotencyKey, "refund " + amount);
	}

	@Override
	public void mail(UUID idempotencyKey, String number) {
		call(idempotencyKey, "mail " + number);
	}

	@Override
	public boolean isBusy() {
		return false;
	}

	@Override
	public Future<?> send(String topic, UUID messageId, Object message) {
		return CompletableFuture.completedFuture(call(messageId, message.toString()));
	}

	/**
	 * The mail provider, for the examples that name their mails.
	 */
	static class Mails {

		private final Outside outside;

		Mails(Outside outside) {
			this.outside = outside;
		}

		void send(Object id, String text) {
			this.outside.call(id, text);
		}

		void remind(String id, Reminders.Invoice invoice) {
			send(id, "remind " + invoice.id());
		}

	}

}
