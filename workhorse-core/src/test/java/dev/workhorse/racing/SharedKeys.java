package dev.workhorse.racing;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;

import dev.workhorse.ConcurrencyKey;
import dev.workhorse.Debounce;
import dev.workhorse.EnqueueIdempotencyConflictException;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.runtime.WorkhorseBuilder;

/**
 * Two customers who use the same keys. A request gets a job of its own customer, or a
 * conflict.
 */
final class SharedKeys implements Feature {

	static final String CALL = "shared key";

	private static final String TYPE = "shared";

	private static final String OWN_JOB = "No job answers the requests of two customers";

	private static final String CONFLICT = "a key that another customer holds";

	private final List<Sent> sent = new CopyOnWriteArrayList<>();

	private Round round;

	@Override
	public void configure(WorkhorseBuilder node, Round round) {
		this.round = round;
		node.workOn(TYPE, Round.SLOTS).handler(HandlerDefinition.of(TYPE, Edit.class, (edit, job) -> {
			Handlers.perform(round, edit.work(), job, () -> Time.spend(20));
			return null;
		}));
	}

	@Override
	public List<Move> moves() {
		return List.of(new Move(CALL, 3, this::send));
	}

	private void send(Caller caller) {
		Edit edit = new Edit(caller.pick(List.of("acme", "globex")), this.round.work(caller.random, 0));
		Use use = caller.pick(List.of(Use.values()));
		this.sent.add(new Sent(caller.call(CALL, use + " " + edit, (node) -> send(node, use, edit)), edit));
	}

	private static UUID send(Workhorse node, Use use, Edit edit) {
		return switch (use) {
			case DEBOUNCE -> node.queue()
				.enqueue(TYPE, edit,
						EnqueueOptions.debounce(Debounce.preserve(TYPE, Duration.ofMillis(300))).queue(TYPE));
			case LATEST -> node.conductor().invoke(TYPE, edit, InvokeOptions.latest("latest").queue(TYPE));
			case DEDUPE -> node.conductor().invoke(TYPE, edit, InvokeOptions.dedupeKey("dedupe").queue(TYPE));
		};
	}

	@Override
	public void check(History history, Verdict verdict) {
		Map<UUID, String> firsts = new HashMap<>();
		for (Sent each : this.sent) {
			if (each.call().failure instanceof EnqueueIdempotencyConflictException) {
				verdict.saw(CONFLICT);
			}
			else if (each.call().committed && each.call().result instanceof UUID job) {
				String customer = each.edit().customer();
				verdict.require(firsts.computeIfAbsent(job, (id) -> customer).equals(customer), OWN_JOB, each, job);
			}
		}
	}

	@Override
	public List<String> expected() {
		return List.of(OWN_JOB, CONFLICT);
	}

	private enum Use {

		DEBOUNCE, LATEST, DEDUPE

	}

	public record Edit(@ConcurrencyKey String customer, Work work) {

	}

	private record Sent(Call call, Edit edit) {

	}

}
