package dev.workhorse.autoconfigure.metrics;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;

import dev.workhorse.autoconfigure.internal.AllIssues;
import dev.workhorse.autoconfigure.internal.ParallelStoreQuery;
import dev.workhorse.autoconfigure.internal.ParallelStoreQuery.Answer;
import dev.workhorse.autoconfigure.metrics.JobGauges.StoreSnapshot;
import dev.workhorse.internal.loop.SharedThreads;
import dev.workhorse.internal.operations.attention.IssueFacts;
import dev.workhorse.internal.operations.attention.IssueOutline;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.transaction.OperatorCalls;
import dev.workhorse.runtime.Workhorse;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the {@link IssueFacts} of all job stores. It reads no more often than the issues
 * are read, so it backs off with them on a slow database. The other gauges share its
 * caller's thread, so it never throws, and waits only briefly.
 */
final class IssueFactsReader {

	private static final Logger logger = LoggerFactory.getLogger(IssueFactsReader.class);

	private static final ParallelStoreQuery.Timing TIMING = new ParallelStoreQuery.Timing(Duration.ofSeconds(2),
			Duration.ofMinutes(1), Duration.ZERO);

	private final Workhorse workhorse;

	private final AllIssues allIssues;

	private final ParallelStoreQuery<Examined> allStores;

	private final Duration maxWait;

	private final AtomicBoolean reading = new AtomicBoolean();

	private AllIssues.@Nullable Snapshot examined;

	private volatile Examined ofOnlyStore = Examined.unknown(List.of());

	private Map<String, Answer<Examined>> byStore = Map.of();

	IssueFactsReader(Workhorse workhorse, AllIssues allIssues, Duration maxWait) {
		this.workhorse = workhorse;
		this.allIssues = allIssues;
		this.maxWait = maxWait;
		this.allStores = new ParallelStoreQuery<>(workhorse, TIMING, this::readCurrentStore);
	}

	void refresh() {
		AllIssues.Snapshot latest = this.allIssues.latest();
		if (latest == null || latest.equals(this.examined)) {
			return;
		}
		if (Internals.of(this.workhorse).hasStores()) {
			this.byStore = (latest.issues().isEmpty()) ? Map.of() : this.allStores.resultsByStore();
		}
		else if (!latest.issues().isEmpty() && this.reading.compareAndSet(false, true)) {
			SharedThreads.runUntil(System.nanoTime() + this.maxWait.toNanos(), "survey", this::readSingleStore);
		}
		else {
			this.ofOnlyStore = Examined.unknown(this.allIssues.latestOf(null));
		}
		this.examined = latest;
	}

	private void readSingleStore() {
		try {
			this.ofOnlyStore = OperatorCalls.run(this::readCurrentStore);
		}
		catch (RuntimeException ex) {
			logger.debug("Could not measure the failing jobs", ex);
			this.ofOnlyStore = Examined.unknown(this.allIssues.latestOf(null));
		}
		finally {
			this.reading.set(false);
		}
	}

	private Examined readCurrentStore() {
		List<IssueOutline> issues = this.allIssues.latestOf(Internals.of(this.workhorse).currentStore().orElse(null));
		return new Examined(issues, Internals.of(this.workhorse).reports().issueWatch().facts(issues));
	}

	Examined factsOf(StoreSnapshot store) {
		if (store.name() == null) {
			return this.ofOnlyStore;
		}
		Answer<Examined> answer = this.byStore.get(store.name());
		return (answer != null) ? answer.value() : Examined.unknown(store.issues());
	}

	/**
	 * Issues with their facts.
	 *
	 * @param issues the issues, which may be older than the latest ones
	 * @param facts their facts
	 */
	record Examined(List<IssueOutline> issues, IssueFacts facts) {

		static Examined unknown(List<IssueOutline> issues) {
			return new Examined(issues, IssueFacts.unknown(issues));
		}

	}

}
