package dev.workhorse.autoconfigure.internal.endpoint.store;

import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

import dev.workhorse.observation.WorkhorseListener;

/**
 * Counts the outcomes of the requests and attempts on this node since it started, for the
 * endpoint's overview.
 */
public final class OutcomeCounts implements WorkhorseListener {

	private final Map<String, Map<String, LongAdder>> enqueuesByRequestModeAndOutcome = new ConcurrentHashMap<>();

	private final Map<String, Map<String, LongAdder>> invokesByRequestModeAndOutcome = new ConcurrentHashMap<>();

	private final Map<String, LongAdder> eventsByOutcome = new ConcurrentHashMap<>();

	private final Map<String, LongAdder> attemptsByOutcome = new ConcurrentHashMap<>();

	private final Map<String, OutcomeCounts> countsByStore = new ConcurrentHashMap<>();

	@Override
	public OutcomeCounts forStore(String store) {
		return this.countsByStore.computeIfAbsent(store, (name) -> new OutcomeCounts());
	}

	@Override
	public void onEnqueue(EnqueueDecided decided) {
		increment(this.enqueuesByRequestModeAndOutcome, decided);
	}

	@Override
	public void onInvoke(EnqueueDecided decided) {
		increment(this.invokesByRequestModeAndOutcome, decided);
	}

	@Override
	public void onEmit(EmitDecided decided) {
		increment(this.eventsByOutcome, decided.outcome().label());
	}

	@Override
	public void onAttemptEnd(AttemptEnded ended) {
		increment(this.attemptsByOutcome, ended.outcome().label());
	}

	private static void increment(Map<String, Map<String, LongAdder>> counts, EnqueueDecided decided) {
		increment(counts.computeIfAbsent(decided.mode().label(), (mode) -> new ConcurrentHashMap<>()),
				decided.outcome().label());
	}

	private static void increment(Map<String, LongAdder> counts, String name) {
		counts.computeIfAbsent(name, (key) -> new LongAdder()).increment();
	}

	Map<String, Map<String, Long>> enqueuesByRequestModeAndOutcome() {
		return sumsByRequestMode(this.enqueuesByRequestModeAndOutcome);
	}

	Map<String, Map<String, Long>> invokesByRequestModeAndOutcome() {
		return sumsByRequestMode(this.invokesByRequestModeAndOutcome);
	}

	private static Map<String, Map<String, Long>> sumsByRequestMode(Map<String, Map<String, LongAdder>> counts) {
		Map<String, Map<String, Long>> copy = new TreeMap<>();
		counts.forEach((mode, outcomes) -> copy.put(mode, sums(outcomes)));
		return copy;
	}

	Map<String, Long> eventsByOutcome() {
		return sums(this.eventsByOutcome);
	}

	Map<String, Long> attemptsByOutcome() {
		return sums(this.attemptsByOutcome);
	}

	private static Map<String, Long> sums(Map<String, LongAdder> counts) {
		Map<String, Long> sums = new TreeMap<>();
		counts.forEach((name, count) -> sums.put(name, count.sum()));
		return sums;
	}

}
