package dev.workhorse.benchmarks;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;

import dev.workhorse.testsupport.Polling;

/**
 * Jobs with new keys that arrive one by one, and their handler.
 */
final class SteadyFlow {

	/**
	 * How many times {@code --millis} a flow lasts, so that a slow one has enough jobs.
	 */
	static final int LENGTH = 3;

	private static final int WARM_UP_RATE = 1_000;

	private static final Duration HANDLER = Duration.ofMillis(10);

	private static final Duration PATIENCE = Duration.ofMinutes(2);

	private final AtomicLong numbers = new AtomicLong();

	private final AtomicLong ended = new AtomicLong();

	private final Map<Long, Long> sent = new ConcurrentHashMap<>();

	private final Queue<Double> delays = new ConcurrentLinkedQueue<>();

	private final String text;

	SteadyFlow() {
		this(Payload.SMALL_BYTES);
	}

	SteadyFlow(int payloadBytes) {
		this.text = Payload.text(payloadBytes);
	}

	void handle(long number) {
		this.delays.add((System.nanoTime() - Objects.requireNonNull(this.sent.remove(number))) / 1e6);
		LockSupport.parkNanos(HANDLER.toNanos());
	}

	void countEnd() {
		this.ended.incrementAndGet();
	}

	/**
	 * Let new connections fill their caches and make their plans.
	 * @return how many jobs that took
	 */
	int warmUp(BiConsumer<String, Payload> enqueue, Duration length) {
		return send(enqueue, WARM_UP_RATE, length).size();
	}

	/**
	 * Send jobs for a while, and wait until all have ended.
	 * @return the start delay of each job in milliseconds
	 */
	List<Double> send(BiConsumer<String, Payload> enqueue, int rate, Duration length) {
		this.delays.clear();
		ScheduledExecutorService producers = Producers.start(rate, (ignored) -> sendOne(enqueue));
		LockSupport.parkNanos(length.toNanos());
		return awaitEnds(producers);
	}

	/**
	 * Send jobs at independent random times for a while, and wait until all have ended.
	 * @return the start delay of each job in milliseconds
	 */
	List<Double> sendAtRandom(BiConsumer<String, Payload> enqueue, int rate, Duration length) {
		this.delays.clear();
		return awaitEnds(Producers.callAtRandom(rate, length, () -> sendOne(enqueue)));
	}

	/**
	 * Send one job, and wait until it has ended.
	 */
	void sendSingle(BiConsumer<String, Payload> enqueue) {
		sendAtRandom(enqueue, 1, Duration.ofNanos(1));
	}

	private void sendOne(BiConsumer<String, Payload> enqueue) {
		long number = this.numbers.incrementAndGet();
		this.sent.put(number, System.nanoTime());
		enqueue.accept("steady-" + number, new Payload(number, this.text));
	}

	private List<Double> awaitEnds(ExecutorService producers) {
		producers.shutdown();
		Polling.await("all jobs have ended")
			.atMost(PATIENCE)
			.until(() -> producers.isTerminated() && this.ended.get() == this.numbers.get());
		return List.copyOf(this.delays);
	}

}
