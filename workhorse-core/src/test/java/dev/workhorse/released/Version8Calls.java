package dev.workhorse.released;

import java.util.List;
import java.util.Map;
import java.util.UUID;

import dev.workhorse.ConcurrencyKey;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.conductor.EmitOptions;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.Subscription;
import dev.workhorse.operations.Audit;
import dev.workhorse.recurring.Recurrence;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.runtime.WorkhorseBuilder;

/**
 * The handlers and requests for the features of schema version 8. The writer of a dump
 * compiles this class against its release. Do not change a request: the dumps hold its
 * answer.
 */
final class Version8Calls {

	static final InvokeOptions PLANNED = InvokeOptions.latest("hearing-1").delay(StoredRequests.HOUR);

	static final InvokeOptions CANCELLED = InvokeOptions.latest("hearing-2").delay(StoredRequests.HOUR);

	private Version8Calls() {
	}

	/**
	 * Add the handlers, which return their concurrency key, and their queue.
	 * @param booked collects the events that the subscriber has handled
	 */
	static WorkhorseBuilder addHandlers(WorkhorseBuilder builder, List<Invoice> booked) {
		for (String type : List.of("invoice", "statement", "hearing")) {
			builder.handler(HandlerDefinition.of(type, Object.class, (payload, job) -> job.concurrencyKey()));
		}
		builder.handler(HandlerDefinition.of("ledger", Invoice.class, (invoice, job) -> {
			booked.add(invoice);
			return job.concurrencyKey();
		}).subscribedTo(Subscription.to("invoiced").queue("customers")));
		return builder.workOn("customers", 2).ordered("customers");
	}

	static WorkhorseBuilder addResolver(WorkhorseBuilder builder) {
		List<String> names = List.of("invoice", "statement", "invoiced");
		return builder.concurrencyKeys((name, payload) -> (names.contains(name)) ? "resolved" : null);
	}

	/**
	 * Requests whose jobs the release has finished.
	 */
	static StoredRequests started() {
		StoredRequests all = new StoredRequests();
		all.enqueue("resolved-finished", "invoice", EnqueueOptions.idempotencyKey("resolved-finished"));
		emit(all, "annotated-event-1", new Invoice("annotated", 1));
		return all;
	}

	/**
	 * Requests that the release has accepted after its worker was killed.
	 */
	static StoredRequests accepted() {
		StoredRequests all = new StoredRequests();
		Invoice invoice = new Invoice("annotated", 1);
		all.add("annotated",
				(node) -> node.queue().enqueue("invoice", invoice, EnqueueOptions.idempotencyKey("annotated")));
		all.add("annotated-invoke",
				(node) -> node.conductor().invoke("invoice", invoice, InvokeOptions.dedupeKey("annotated")));
		all.enqueue("resolved", "invoice", EnqueueOptions.idempotencyKey("resolved"));
		all.invoke("resolved-invoke", "invoice", InvokeOptions.dedupeKey("resolved"));
		for (int number = 2; number <= 4; number++) {
			emit(all, "annotated-event-" + number, new Invoice("annotated", number));
		}
		emit(all, "resolved-event", Map.of("customer", "other", "number", 5));
		all.invoke("planned", "hearing", PLANNED);
		return all;
	}

	static Map<String, UUID> accept(Workhorse node) {
		node.recurringJobs().put("annotated", "statement", new Invoice("annotated", 1), Recurrence.cron("@hourly"));
		node.recurringJobs().put("resolved", "statement", "statement", Recurrence.cron("@hourly"));
		node.conductor().invoke("hearing", "cancelled", CANCELLED);
		node.conductor().cancel("hearing", CANCELLED, new Audit("operator", "test"));
		Map<String, UUID> answers = started().sendTo(node);
		answers.putAll(accepted().sendTo(node));
		return answers;
	}

	private static void emit(StoredRequests all, String name, Object payload) {
		all.add(name, (node) -> node.conductor().emit("invoiced", payload, EmitOptions.dedupeKey(name)));
	}

	record Invoice(@ConcurrencyKey String customer, int number) {
	}

}
