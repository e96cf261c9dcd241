package dev.workhorse.autoconfigure.internal;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

import dev.workhorse.runtime.StoreStatus;
import dev.workhorse.runtime.Workhorse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks every declared job store the same question. It reuses the answers of idle stores,
 * and does not wait for a database that hangs.
 *
 * @param <T> the type of the answers
 */
public final class StoreSurvey<T> {

	private static final Logger logger = LoggerFactory.getLogger(StoreSurvey.class);

	/** How long to wait for one store before the next is asked, too. */
	private static final Duration HEAD_START = Duration.ofMillis(100);

	/** How long to wait for late answers after the last store was asked. */
	private static final Duration PATIENCE = Duration.ofSeconds(2);

	private static final Duration MAX_AGE_WHILE_IDLE = Duration.ofMinutes(15);

	private final Workhorse workhorse;

	private final Duration staleness;

	private final Supplier<T> question;

	private final Map<String, Asked<T>> latest = new HashMap<>();

	/**
	 * Create a survey.
	 * @param workhorse serves the stores
	 * @param staleness how old the data of a new answer may be
	 * @param question called as the tenant of each store
	 */
	public StoreSurvey(Workhorse workhorse, Duration staleness, Supplier<T> question) {
		this.workhorse = workhorse;
		this.staleness = staleness;
		this.question = question;
	}

	/**
	 * Return the answers by store, without the stores that fail or have not answered yet.
	 * @return the answers
	 */
	public synchronized Map<String, T> answers() {
		List<StoreStatus> stores = this.workhorse.stores()
			.stream()
			.filter((store) -> !store.isStarting() && store.problem() == null)
			.toList();
		this.latest.keySet().retainAll(stores.stream().map(StoreStatus::name).toList());
		Map<String, T> answers = new TreeMap<>();
		List<Asked<T>> asked = new ArrayList<>();
		for (StoreStatus store : stores) {
			Asked<T> before = this.latest.get(store.name());
			if (before == null || isOutdated(before, store)) {
				// a store that is merely slow keeps its previous answer
				Optional.ofNullable(before)
					.flatMap(Asked::answer)
					.ifPresent((answer) -> answers.put(store.name(), answer));
				asked.add(ask(store.name()));
			}
		}
		long deadline = System.nanoTime() + PATIENCE.toNanos();
		asked.forEach((pending) -> pending.await(deadline));
		this.latest.forEach((store, last) -> last.answer().ifPresent((answer) -> answers.put(store, answer)));
		return answers;
	}

	private boolean isOutdated(Asked<T> asked, StoreStatus store) {
		Duration age = Duration.ofNanos(System.nanoTime() - asked.at());
		boolean unchanged = store.idleFor().compareTo(age.plus(this.staleness)) > 0
				&& age.compareTo(MAX_AGE_WHILE_IDLE) < 0;
		return asked.future().isDone() && (asked.answer().isEmpty() || !unchanged);
	}

	private Asked<T> ask(String store) {
		Asked<T> asked = new Asked<>(System.nanoTime(), CompletableFuture
			.supplyAsync(() -> this.workhorse.inStore(store, this.question), StoreSurvey::startThread));
		this.latest.put(store, asked);
		asked.await(asked.at() + HEAD_START.toNanos());
		return asked;
	}

	private static void startThread(Runnable task) {
		Thread thread = new Thread(task, "workhorse-survey");
		thread.setDaemon(true);
		thread.start();
	}

	private record Asked<T>(long at, CompletableFuture<T> future) {

		Optional<T> answer() {
			return (this.future.isDone() && !this.future.isCompletedExceptionally()) ? Optional.of(this.future.join())
					: Optional.empty();
		}

		void await(long deadline) {
			try {
				this.future.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
			}
			catch (ExecutionException | TimeoutException ex) {
				logger.debug("A job store has not answered", ex);
			}
			catch (InterruptedException ex) {
				Thread.currentThread().interrupt();
			}
		}

	}

}
