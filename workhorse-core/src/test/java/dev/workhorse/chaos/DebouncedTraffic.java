package dev.workhorse.chaos;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import dev.workhorse.Debounce;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.handler.HandlerDefinition;

/**
 * Debounced requests of {@code Queue}. The last one always runs, unless it comes too late
 * and has no follow-up.
 */
final class DebouncedTraffic implements Traffic {

	private static final String PLAIN = "debounced";

	private static final String DROPPING = "debounced-without-follow-up";

	private static final Duration WINDOW = Duration.ofMillis(300);

	@Override
	public List<HandlerDefinition> handlers(Node node) {
		return List.of(node.handler(PLAIN), node.handler(DROPPING));
	}

	@Override
	public void call(Caller caller) {
		String kind = (caller.chance(50)) ? PLAIN : DROPPING;
		List<Work> works = new ArrayList<>();
		for (int i = 0; i < 1 + caller.random().nextInt(4); i++) {
			works.add(caller.next(kind, caller.random().nextInt(3)));
		}
		if (caller.chance(50)) {
			caller.askAll(kind, works, (all) -> caller.queue()
				.enqueueAll(all.stream().map((work) -> new EnqueueRequest(kind, work, options(kind, work))).toList())
				.stream()
				.map(Answer::of)
				.toList());
		}
		else {
			caller.ask(kind, works.get(0),
					(work) -> Answer.of(caller.queue().enqueueWithResult(kind, work, options(kind, work))));
		}
	}

	private static EnqueueOptions options(String kind, Work work) {
		String key = work.subject();
		Debounce debounce = (key.hashCode() % 2 == 0) ? Debounce.reset(key, WINDOW).maxDelay(WINDOW.multipliedBy(3))
				: Debounce.preserve(key, WINDOW);
		return EnqueueOptions.debounce((kind.equals(PLAIN)) ? debounce : debounce.withoutFollowUp());
	}

	@Override
	public void check(Evidence evidence) {
		for (String kind : List.of(PLAIN, DROPPING)) {
			evidence.checkRequests(kind);
			evidence.checkLastRequestWins(kind);
		}
		evidence.checkOneAtATime(PLAIN);
		evidence.checkLastRequestRuns(PLAIN);
	}

}
