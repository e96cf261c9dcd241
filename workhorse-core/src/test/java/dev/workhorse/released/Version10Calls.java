package dev.workhorse.released;

import java.time.Duration;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;

import javax.sql.DataSource;

import dev.workhorse.ConcurrencyKey;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.conductor.EmitOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.JobContext;
import dev.workhorse.internal.api.DurableListener;
import dev.workhorse.internal.event.ListenerDeclarations;
import dev.workhorse.internal.event.NodeListeners;
import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.runtime.WorkhorseBuilder;

import org.springframework.core.ResolvableType;

/**
 * The handlers and requests for the features of schema version 10. The writer of a dump
 * compiles this class against its release. Do not change a request: the dumps hold its
 * answer.
 */
final class Version10Calls {

	static final Duration RETENTION = Duration.ofDays(3);

	static final Visit VISIT = new Visit("ada", ZonedDateTime.parse("2030-07-01T09:00+02:00[Europe/Berlin]"));

	static final DurableListener LISTENER = new DurableListener(ResolvableType.forClass(Visit.class), "visit.note",
			"default", false);

	private Version10Calls() {
	}

	/**
	 * Add the handlers.
	 * @param version the value of each step, so that a result shows who took the step
	 */
	static WorkhorseBuilder addHandlers(WorkhorseBuilder builder, String version) {
		builder.handler(HandlerDefinition.of("paying", Object.class, (payload, job) -> payAndAsk(job, version)));
		builder.handler(HandlerDefinition.of("reserving", Object.class, (payload, job) -> {
			job.effect("reserve", String.class, () -> version);
			job.sleep("nap", StoredRequests.HOUR);
			return version;
		}));
		builder.handler(
				HandlerDefinition
					.of("reserving", Object.class,
							(payload, job) -> job.failure().step("reserve", String.class).orElseThrow() + " undone by "
									+ version)
					.asFailureHandler()
					.onCancel());
		// In the release, a step appears before the wait while the job sleeps.
		AtomicBoolean hasRun = new AtomicBoolean();
		builder.handler(HandlerDefinition.of("changing", Object.class, (payload, job) -> {
			if (hasRun.getAndSet(true) && version.equals("release")) {
				job.checkpoint("new", String.class, () -> version);
			}
			job.sleep("nap", Duration.ofSeconds(1));
			return version;
		}));
		builder.handler(HandlerDefinition.of("visit", Visit.class, (visit, job) -> visit.at().getZone().getId()));
		return builder;
	}

	private static String payAndAsk(JobContext job, String version) {
		String paid;
		try {
			paid = job.effect("card", String.class, () -> {
				if (version.equals("release")) {
					throw new IllegalStateException("The card is refused");
				}
				return "card";
			});
		}
		catch (IllegalStateException ex) {
			paid = ex.getMessage() + ", invoiced by " + job.effect("invoice", String.class, () -> version);
		}
		boolean hasFee = job.changed("fee");
		return paid + ", " + hasFee + ", " + job.ask("refund", Map.of("cents", 500), String.class, Duration.ofDays(3));
	}

	/**
	 * Requests whose jobs the release has started.
	 */
	static StoredRequests started() {
		StoredRequests all = new StoredRequests();
		for (String type : List.of("paying", "reserving", "changing")) {
			all.enqueue(type, type, EnqueueOptions.idempotencyKey(type));
		}
		all.add("visit-event", (node) -> node.conductor().emit("visited", VISIT, EmitOptions.dedupeKey("visit")));
		return all;
	}

	/**
	 * Requests that the release has accepted after its worker was killed.
	 */
	static StoredRequests accepted() {
		StoredRequests all = new StoredRequests();
		all.add("visit", (node) -> node.queue().enqueue("visit", VISIT, EnqueueOptions.idempotencyKey("visit")));
		return all;
	}

	/**
	 * Store a durable listener, as the starter does.
	 */
	static Map<String, UUID> accept(Workhorse node, DataSource dataSource) {
		new ListenerDeclarations(new SchemaJdbc(dataSource, "workhorse"),
				new NodeListeners("shop", null, () -> List.of(LISTENER)), true, Duration.ofMinutes(1))
			.declare();
		Map<String, UUID> answers = started().sendTo(node);
		answers.putAll(accepted().sendTo(node));
		return answers;
	}

	/**
	 * A payload whose time needs a fuller form than the mapper's.
	 */
	record Visit(@ConcurrencyKey String customer, ZonedDateTime at) {
	}

}
