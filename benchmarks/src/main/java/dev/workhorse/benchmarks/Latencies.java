package dev.workhorse.benchmarks;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;

/**
 * The median times of one caller on an idle node, in milliseconds.
 *
 * @param added how much longer a transaction takes with a job than without
 * @param startInTransaction from the beginning of that transaction to the job's start
 * @param startAlone from a call outside a transaction to the job's start
 */
record Latencies(double added, double startInTransaction, double startAlone) {

	/** Lets a job end before the next call. */
	private static final Duration GAP = Duration.ofMillis(50);

	/**
	 * Take turns at a transaction with a job, one without, and a job alone.
	 */
	static Latencies measure(DistantNode node, TimedHandler handler, Orders orders, Duration length) {
		List<Call> withJob = new ArrayList<>();
		List<Call> withoutJob = new ArrayList<>();
		List<Call> alone = new ArrayList<>();
		long start = System.nanoTime();
		long number = 0;
		do {
			withJob.add(call(number++, node::enqueueInTransaction));
			withoutJob.add(call(number++, (payload) -> orders.place(payload.number(), () -> {
			})));
			alone.add(call(number++, node::enqueue));
		}
		while (System.nanoTime() - start < length.toNanos());
		handler.awaitEnds(withJob.size() + alone.size());
		ToLongFunction<Call> delay = (call) -> handler.startNanos(call.number()) - call.start();
		return new Latencies(medianMillis(withJob, Call::nanos) - medianMillis(withoutJob, Call::nanos),
				medianMillis(withJob, delay), medianMillis(alone, delay));
	}

	private static Call call(long number, Consumer<Payload> request) {
		long start = System.nanoTime();
		request.accept(Payload.small(number));
		Call call = new Call(number, start, System.nanoTime() - start);
		Producers.waitUntil(start + GAP.toNanos());
		return call;
	}

	private static double medianMillis(List<Call> calls, ToLongFunction<Call> nanos) {
		Figures millis = new Figures();
		calls.forEach((call) -> millis.add(nanos.applyAsLong(call) / 1e6));
		return millis.median();
	}

	private record Call(long number, long start, long nanos) {
	}

}
