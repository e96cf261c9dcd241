package dev.workhorse.benchmarks;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.JobOptions;
import dev.workhorse.RetryPolicy;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.runtime.WorkhorseBuilder;
import dev.workhorse.testsupport.Polling;

/**
 * What a node asks of the database when there is nothing to do.
 */
final class IdleWorkload implements Workload {

	private static final String THREE_QUEUES = "three-queues";

	private static final String RETRIES = "retries";

	private static final List<String> CASES = List.of("default", THREE_QUEUES, RETRIES);

	private static final String ORDERED_QUEUE = "behind-retries";

	/** How many times {@code --millis} is measured: by default, a minute. */
	private static final int LENGTH = 30;

	@Override
	public String name() {
		return "idle";
	}

	@Override
	public Section run(BenchmarkDatabase database, Arguments arguments) throws Exception {
		arguments.cases().check(CASES);
		StringBuilder table = new StringBuilder(
				"| node | statements a minute | a second | blocks a second | WAL bytes a second |\n|---|--:|--:|--:|--:|\n");
		for (String name : arguments.cases().of(CASES)) {
			Workhorse node = node(database, name);
			node.start();
			try {
				if (name.equals(RETRIES)) {
					holdKeys(database, node, arguments.jobs(3_000));
				}
				table.append("| %s | %s |%n".formatted(name, measure(database, arguments, name)));
			}
			finally {
				node.stop(Duration.ofSeconds(1));
			}
		}
		return new Section(table.toString(), null);
	}

	private static Workhorse node(BenchmarkDatabase database, String name) {
		WorkhorseBuilder builder = Workhorse.builder(database.pool(2))
			.workerDataSource(database.workerPool())
			.handler(HandlerDefinition.of(WorkhorseContender.TYPE, Payload.class, (payload, context) -> {
				throw new Refusal();
			}).retryPolicy(RetryPolicy.fixed(Duration.ofHours(1))));
		if (name.equals(THREE_QUEUES)) {
			builder.workOn("second", Contender.WORKERS).workOn("third", Contender.WORKERS);
		}
		if (name.equals(RETRIES)) {
			builder.workOn(JobOptions.DEFAULT_QUEUE, 0).workOn(ORDERED_QUEUE, Contender.WORKERS).ordered(ORDERED_QUEUE);
		}
		return builder.build();
	}

	/**
	 * Give each key a job that waits for its retry, and a due one behind it.
	 */
	private static void holdKeys(BenchmarkDatabase database, Workhorse node, int keys) {
		enqueueForEachKey(node, keys);
		Polling.await("each key waits for a retry")
			.atMost(Duration.ofMinutes(2))
			.until(() -> Integer.valueOf(keys)
				.equals(database.jdbc()
					.queryForObject("select count(*) from workhorse.job_run where state <> 'running' and attempt > 0",
							Integer.class)));
		enqueueForEachKey(node, keys);
		database.settle();
	}

	private static void enqueueForEachKey(Workhorse node, int keys) {
		for (int first = 0; first < keys; first += WorkhorseContender.BATCH) {
			node.queue()
				.enqueueAll(IntStream.range(first, Math.min(keys, first + WorkhorseContender.BATCH))
					.mapToObj((key) -> new EnqueueRequest(WorkhorseContender.TYPE, Payload.small(key),
							EnqueueOptions.defaults().queue(ORDERED_QUEUE).concurrencyKey("key-" + key)))
					.toList());
		}
	}

	private static String measure(BenchmarkDatabase database, Arguments arguments, String name)
			throws InterruptedException {
		// the start is over by then
		TimeUnit.NANOSECONDS.sleep(arguments.each().toNanos() * 5);
		long nanos = arguments.each().toNanos() * LENGTH;
		Statements.reset(database.jdbc());
		Usage before = Usage.read(database.jdbc());
		TimeUnit.NANOSECONDS.sleep(nanos);
		Usage used = Usage.read(database.jdbc()).since(before);
		Statements statements = Statements.read(database.jdbc());
		double seconds = nanos / 1e9;
		statements.print(name + ", for each minute", seconds / 60, arguments.statements());
		return String.format(Locale.ROOT, "%,.0f | %.1f | %,.0f | %,.0f", statements.calls() * 60 / seconds,
				statements.calls() / seconds, statements.blocks() / seconds, used.walBytes() / seconds);
	}

	/**
	 * Has no stack trace, since thousands are logged.
	 */
	@SuppressWarnings("serial")
	private static final class Refusal extends RuntimeException {

		private Refusal() {
			super("Fails on purpose", null, false, false);
		}

	}

}
