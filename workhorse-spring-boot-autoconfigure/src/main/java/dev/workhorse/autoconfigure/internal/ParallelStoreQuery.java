package dev.workhorse.autoconfigure.internal;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import javax.sql.DataSource;

import dev.workhorse.internal.loop.SharedThreads;
import dev.workhorse.internal.transaction.OperatorCalls;
import dev.workhorse.runtime.StoreStatus;
import dev.workhorse.runtime.Workhorse;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the same query in every declared job store, in parallel. Each database gets a few
 * threads of its own, so a database that hangs does not delay the others, and no
 * connection pool is exhausted. A store is not queried again until its previous query has
 * finished.
 *
 * @param <T> the type of the answers
 */
public final class ParallelStoreQuery<T> {

	private static final Logger logger = LoggerFactory.getLogger(ParallelStoreQuery.class);

	private static final int THREADS_PER_DATABASE = 3;

	/**
	 * While a job store's current query takes too long, the result of its previous query
	 * is returned instead, but only for this long.
	 */
	private static final Duration MAX_TIME_TO_REUSE_PREVIOUS_RESULT = Duration.ofMinutes(1);

	private final Workhorse workhorse;

	private final Timing timing;

	private final Supplier<T> query;

	private final Function<T, Duration> ageOfResult;

	private final Map<String, StoreQuery<T>> latestQueryByStore = new HashMap<>();

	private final Map<DataSource, Executor> executorByDatabase = new HashMap<>();

	/**
	 * Create an instance that runs one query in all job stores.
	 * @param workhorse gives access to the job stores
	 * @param timing how long to wait for the results, and to reuse them
	 * @param question the query, which is called once per store with that store as the
	 * current one
	 */
	public ParallelStoreQuery(Workhorse workhorse, Timing timing, Supplier<T> question) {
		this(workhorse, timing, question, (result) -> Duration.ZERO);
	}

	/**
	 * Create an instance for a query whose results can be older than the query.
	 */
	ParallelStoreQuery(Workhorse workhorse, Timing timing, Supplier<T> question, Function<T, Duration> ageOfResult) {
		this.workhorse = workhorse;
		this.timing = timing;
		this.query = question;
		this.ageOfResult = ageOfResult;
	}

	/**
	 * Run the query in each job store whose last result cannot be reused, and return the
	 * results. Stores that fail or have no result yet are left out.
	 * @return the results by store name
	 */
	public Map<String, Answer<T>> resultsByStore() {
		return resultsByStore(this.query);
	}

	Map<String, Answer<T>> resultsByStore(Supplier<T> question) {
		Map<String, Answer<T>> answers = new TreeMap<>();
		queryAllStores(() -> OperatorCalls.run(question)).forEach((store, asked) -> {
			Answer<T> answer = asked.await(this.timing.maxWait());
			if (answer != null) {
				answers.put(store, answer);
			}
		});
		return answers;
	}

	private synchronized Map<String, StoreQuery<T>> queryAllStores(Supplier<T> query) {
		List<StoreStatus> stores = this.workhorse.stores();
		this.latestQueryByStore.keySet().retainAll(stores.stream().map(StoreStatus::name).collect(Collectors.toSet()));
		this.executorByDatabase.keySet()
			.retainAll(stores.stream().map(StoreStatus::dataSource).collect(Collectors.toSet()));
		Map<String, StoreQuery<T>> asked = new HashMap<>();
		for (StoreStatus store : stores) {
			if (!store.isStarting() && store.problem() == null) {
				asked.put(store.name(),
						this.latestQueryByStore.compute(store.name(),
								(name, before) -> (before == null || isOutdated(before, store))
										? startQuery(query, store, before) : before));
			}
		}
		return asked;
	}

	private boolean isOutdated(StoreQuery<T> asked, StoreStatus store) {
		if (!asked.future().isDone()) {
			return false;
		}
		if (asked.future().isCompletedExceptionally()) {
			return true;
		}
		Duration age = Collections.max(List.of(asked.age(), this.ageOfResult.apply(asked.future().join().value())));
		return store.idleFor().compareTo(age.plus(this.timing.staleness())) <= 0
				|| age.compareTo(this.timing.maxAgeWhileIdle()) >= 0;
	}

	private StoreQuery<T> startQuery(Supplier<T> query, StoreStatus store, @Nullable StoreQuery<T> before) {
		Answer<T> previous = (before != null) ? before.await(Duration.ZERO) : null;
		return new StoreQuery<>(System.nanoTime(), previous, CompletableFuture.supplyAsync(
				() -> new Answer<>(this.workhorse.inStore(store.name(), query), Instant.now(), false),
				this.executorByDatabase.computeIfAbsent(store.dataSource(), (database) -> newDatabaseExecutor())));
	}

	// The threads end when they are idle, so the executor never has to be shut down.
	private static Executor newDatabaseExecutor() {
		ThreadPoolExecutor threads = new ThreadPoolExecutor(THREADS_PER_DATABASE, THREADS_PER_DATABASE, 100,
				TimeUnit.MILLISECONDS, new LinkedBlockingQueue<>(), SharedThreads.factory("survey"));
		threads.allowCoreThreadTimeOut(true);
		return threads;
	}

	/**
	 * How long to wait for the query in each job store, and how long to reuse its result.
	 *
	 * @param maxWait how long to wait for a store's query after starting it
	 * @param maxAgeWhileIdle how long to reuse the result for a store that has had no
	 * work
	 * @param staleness how old the data may already be when a query returns it; a result
	 * is reused only if the store has been idle since that long before the query
	 */
	public record Timing(Duration maxWait, Duration maxAgeWhileIdle, Duration staleness) {
	}

	/**
	 * The result of running the query in one job store.
	 *
	 * @param <T> the type of the value
	 * @param value what the query returned
	 * @param at when the query finished
	 * @param superseded whether this is the result of an earlier query, returned because
	 * the store's latest query has not finished in time
	 */
	public record Answer<T>(T value, Instant at, boolean superseded) {
	}

	private record StoreQuery<T>(long at, @Nullable Answer<T> previous, CompletableFuture<Answer<T>> future) {

		Duration age() {
			return Duration.ofNanos(System.nanoTime() - this.at);
		}

		@Nullable Answer<T> await(Duration maxWait) {
			try {
				return this.future.get(maxWait.minus(age()).toNanos(), TimeUnit.NANOSECONDS);
			}
			catch (ExecutionException ex) {
				logger.debug("Could not query a job store", ex);
				return null;
			}
			catch (TimeoutException ex) {
				return previousAnswerIfRecent();
			}
			catch (InterruptedException ex) {
				Thread.currentThread().interrupt();
				return previousAnswerIfRecent();
			}
		}

		private @Nullable Answer<T> previousAnswerIfRecent() {
			return (this.previous != null && age().compareTo(MAX_TIME_TO_REUSE_PREVIOUS_RESULT) < 0)
					? new Answer<>(this.previous.value(), this.previous.at(), true) : null;
		}

	}

}
