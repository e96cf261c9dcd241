package dev.workhorse.racing;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;

import dev.workhorse.CoreDatabase;
import dev.workhorse.RetryPolicy;
import dev.workhorse.racing.Feature.Move;
import dev.workhorse.runtime.SchemaMode;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.runtime.WorkhorseBuilder;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;

/**
 * One race on empty tables: callers make their calls, all jobs end, and the features
 * check the history. The seed fixes the draws, but not how the threads interleave.
 */
final class Round {

	/** How many jobs an action on many jobs handles at a time. */
	static final int SLICE = 4;

	static final String FREE = "free";

	static final List<String> QUEUES = List.of(FREE, OrderedKeys.QUEUE, Limits.QUEUE);

	/** How many handlers each node runs for each queue. */
	static final int SLOTS = 3;

	private static final int CALLERS = 5;

	private static final int MOVES_PER_CALLER = 20;

	/** How many rounds share an old snapshot, or go without one. */
	private static final int ROUNDS_IN_A_ROW = 6;

	/** How long no job may change before the live ones count as stuck. */
	private static final Duration PATIENCE = Duration.ofSeconds(30);

	final History history = new History();

	final Database database;

	final JdbcTemplate application;

	final PlatformTransactionManager transactionManager;

	final String favouredType;

	final String favouredQueue;

	final boolean underAnOldSnapshot;

	private final Random random;

	private final Verdict verdict;

	private final List<Feature> features = Feature.all();

	private final AtomicInteger works = new AtomicInteger();

	private final Map<Work, Integer> runCounts = new ConcurrentHashMap<>();

	private final List<Workhorse> nodes = new ArrayList<>();

	Round(Database database, long seed) {
		this.database = database;
		this.application = new JdbcTemplate(database.application());
		this.transactionManager = new JdbcTransactionManager(this.application.getDataSource());
		// The first draws of Random hardly differ for neighbouring seeds.
		this.random = new Random(new SplittableRandom(seed).nextLong());
		this.favouredType = Handlers.TYPES.get(this.random.nextInt(Handlers.TYPES.size()));
		this.favouredQueue = QUEUES.get(this.random.nextInt(QUEUES.size()));
		this.underAnOldSnapshot = seed / ROUNDS_IN_A_ROW % 2 != 0;
		this.verdict = new Verdict(seed, this.history);
	}

	List<Workhorse> nodes() {
		return this.nodes;
	}

	Work work(Random random, int failingPercent) {
		int millis = (random.nextInt(4) == 0) ? random.nextInt(25) : 0;
		int failures = (random.nextInt(100) < failingPercent) ? 1 + random.nextInt(2) : 0;
		return new Work(this.works.incrementAndGet(), millis, failures, random.nextInt(3) > 0);
	}

	/** Count a run of some work, and tell whether it is to fail. */
	boolean fails(Work work) {
		return this.runCounts.merge(work, 1, Integer::sum) <= work.failures();
	}

	Verdict run() throws InterruptedException {
		this.database.empty(this.underAnOldSnapshot);
		try {
			Stream.of("a", "b").map(this::node).forEach(this.nodes::add);
			this.nodes.forEach(Workhorse::start);
			List<Move> moves = drawMoves();
			inThreads(CALLERS, (caller) -> race(caller, moves));
			inThreads(1, (caller) -> settle(caller.afterTheRace()));
		}
		finally {
			this.nodes.forEach((node) -> node.stop(Duration.ofSeconds(5)));
		}
		this.history.load(this.database);
		this.features.forEach((feature) -> feature.check(this.history, this.verdict));
		return this.verdict;
	}

	private Workhorse node(String name) {
		WorkhorseBuilder node = Workhorse.builder(this.application.getDataSource())
			.name(name)
			.codec(CoreDatabase.CODEC)
			.schemaMode(SchemaMode.NONE)
			.transactionManager(this.transactionManager)
			// never expires, so that no job runs twice by right
			.lease(Duration.ofMinutes(10))
			.pollInterval(Duration.ofMillis(100))
			.maxAttempts(2)
			.retryPolicy(RetryPolicy.fixed(Duration.ofMillis(40)));
		QUEUES.forEach((queue) -> node.workOn(queue, SLOTS));
		this.features.forEach((feature) -> feature.configure(node, this));
		return node.build();
	}

	/**
	 * Each round leaves out some moves and favours others, so that rare pairs meet often.
	 */
	private List<Move> drawMoves() {
		List<Move> moves = new ArrayList<>();
		for (Feature feature : this.features) {
			for (Move move : feature.moves()) {
				int factor = List.of(0, 1, 1, 4).get(this.random.nextInt(4));
				moves.addAll(Collections.nCopies(move.weight() * factor, move));
			}
		}
		return moves;
	}

	private void race(Caller caller, List<Move> moves) {
		for (int i = 0; i < MOVES_PER_CALLER; i++) {
			Caller reacting = caller.fork();
			this.features.forEach((feature) -> feature.beforeMove(reacting));
			caller.pick(moves).action().accept(caller);
			Time.spend(caller.random.nextInt(20));
		}
	}

	private void settle(Caller caller) {
		if (drain(caller)) {
			this.features.forEach((feature) -> feature.finish(caller));
			drain(caller);
		}
	}

	private boolean drain(Caller caller) {
		long changes = -1;
		Instant lastChange = Instant.now();
		for (List<UUID> live = this.database.liveJobs(); !live.isEmpty(); live = this.database.liveJobs()) {
			long before = changes;
			changes = this.database.changes();
			if (changes != before) {
				lastChange = Instant.now();
			}
			else if (Instant.now().isAfter(lastChange.plus(PATIENCE))) {
				this.verdict.violation("Nothing waits for ever",
						this.database.busySessions() + "\n" + this.database.waiters(), live);
				return false;
			}
			this.features.forEach((feature) -> feature.unblock(caller));
			Time.spend(50);
		}
		return true;
	}

	private void inThreads(int count, Consumer<Caller> action) throws InterruptedException {
		List<FutureTask<?>> tasks = new ArrayList<>();
		for (int i = 1; i <= count; i++) {
			Caller caller = new Caller(this, this.random.nextLong());
			FutureTask<?> task = new FutureTask<>(() -> action.accept(caller), null);
			Thread thread = new Thread(task, Caller.THREAD + i);
			thread.setDaemon(true);
			thread.start();
			tasks.add(task);
		}
		try {
			for (FutureTask<?> task : tasks) {
				task.get(3, TimeUnit.MINUTES);
			}
		}
		catch (ExecutionException ex) {
			throw new AssertionError(this.verdict.title("A caller failed"), ex.getCause());
		}
		catch (TimeoutException ex) {
			throw new AssertionError("%s%n%s%n%s".formatted(this.verdict.title("Every call returns"),
					this.history.calls().stream().filter((call) -> call.end == Time.NEVER).toList(),
					this.database.busySessions()), ex);
		}
	}

}
