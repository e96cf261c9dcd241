package dev.workhorse.benchmarks;

import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntSupplier;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.Queue;
import dev.workhorse.runtime.Workhorse;

/**
 * Compares the requests that most applications make with those of db-scheduler.
 */
final class RequestsWorkload implements Workload {

	private static final int THREADS = 16;

	/** The numbers of threads at which new keys are measured. */
	static final List<Integer> NEW_KEY_THREADS = List.of(1, THREADS);

	private static final int BATCH = 1_000;

	/** Far more than a node remembers, so each repeat finds its key unknown. */
	private static final int FOREIGN_KEYS = 50_000;

	/** Makes about 4 KB of JSON. */
	private static final int ORDER_LINES = 80;

	private static final String EXISTING = "db-scheduler: repeat of one instance";

	private final AtomicLong numbers = new AtomicLong(FOREIGN_KEYS);

	@Override
	public String name() {
		return "requests";
	}

	@Override
	public Section run(BenchmarkDatabase database, Arguments arguments) {
		Queue queue = Workhorse.builder(database.pool(THREADS)).build().queue();
		try (Contender peer = new DbSchedulerContender(database)) {
			peer.truncate();
			int foreign = Math.min(FOREIGN_KEYS, arguments.jobs(FOREIGN_KEYS));
			Queue otherNode = Workhorse.builder(database.pool(1)).build().queue();
			for (int first = 0; first < foreign; first += BATCH) {
				otherNode.enqueueAll(batch(first));
				peer.enqueueAll(payloads(first));
			}
			database.settle();
			Comparison comparison = new Comparison(database, arguments, () -> {
			});
			newKeys(comparison, queue, peer);
			repeats(comparison, queue, peer, foreign);
			batches(comparison, queue, peer);
			String table = comparison.run().table();
			peer.truncate();
			return new Section(table, null);
		}
	}

	private void newKeys(Comparison comparison, Queue queue, Contender peer) {
		String theirs = "db-scheduler: new instance";
		for (int threads : NEW_KEY_THREADS) {
			comparison.add(theirs, threads, numbered((number) -> enqueue(peer, number)))
				.add("new key", threads, numbered((number) -> enqueue(queue, number)), theirs);
		}
	}

	private void repeats(Comparison comparison, Queue queue, Contender peer, int foreign) {
		String theirs = "db-scheduler: repeats of many instances";
		Order order = new Order("A-4711",
				IntStream.range(0, ORDER_LINES).mapToObj((i) -> new Line("40063813339" + i, i % 7, "12.50")).toList());
		comparison.add(theirs, THREADS, numbered((number) -> enqueue(peer, number % foreign)))
			.add("repeat of a key that another node accepted", THREADS,
					numbered((number) -> enqueue(queue, number % foreign)), theirs)
			.add(EXISTING, THREADS, numbered((number) -> enqueue(peer, 0)))
			.add("repeat of a key that this node has seen", THREADS, numbered((number) -> enqueue(queue, 0)), EXISTING)
			.add("the same with a payload of 4 KB", THREADS, numbered(
					(number) -> queue.enqueue(WorkhorseContender.TYPE, order, EnqueueOptions.idempotencyKey("large"))),
					EXISTING);
	}

	private void batches(Comparison comparison, Queue queue, Contender peer) {
		String theirs = "db-scheduler: batches of 1,000 without a check";
		comparison.add(theirs, 1, () -> {
			peer.enqueueAll(payloads(this.numbers.getAndAdd(BATCH)));
			return BATCH;
		})
			.add("batches of 1,000 new keys", 1, () -> queue.enqueueAll(batch(this.numbers.getAndAdd(BATCH))).size(),
					theirs);
	}

	private IntSupplier numbered(LongConsumer request) {
		return () -> {
			request.accept(this.numbers.getAndIncrement());
			return 1;
		};
	}

	private static void enqueue(Contender peer, long number) {
		peer.enqueue("job-" + number, Payload.small(number));
	}

	private static void enqueue(Queue queue, long number) {
		queue.enqueue(WorkhorseContender.TYPE, Payload.small(number), key(number));
	}

	private static EnqueueOptions key(long number) {
		return EnqueueOptions.idempotencyKey("job-" + number);
	}

	private static List<Payload> payloads(long first) {
		return LongStream.range(first, first + BATCH).mapToObj(Payload::small).toList();
	}

	private static List<EnqueueRequest> batch(long first) {
		return payloads(first).stream()
			.map((payload) -> new EnqueueRequest(WorkhorseContender.TYPE, payload, key(payload.number())))
			.toList();
	}

	private record Order(String number, List<Line> lines) {

	}

	private record Line(String article, int pieces, String price) {

	}

}
