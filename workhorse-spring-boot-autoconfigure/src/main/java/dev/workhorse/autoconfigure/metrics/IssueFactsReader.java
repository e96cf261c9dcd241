package dev.workhorse.autoconfigure.metrics;

import java.time.Duration;
import java.util.List;
import java.util.Map;

import dev.workhorse.autoconfigure.internal.AllIssues;
import dev.workhorse.autoconfigure.internal.ParallelStoreQuery;
import dev.workhorse.autoconfigure.internal.ParallelStoreQuery.Answer;
import dev.workhorse.autoconfigure.metrics.JobGauges.StoreSnapshot;
import dev.workhorse.internal.transaction.OperatorCalls;
import dev.workhorse.runtime.Workhorse;
import org.jspecify.annotations.Nullable;

/**
 * Reads the {@link IssueFacts} of all job stores. It reads no more often than the issues
 * are read, so it backs off with them on a slow database.
 */
final class IssueFactsReader {

	private static final ParallelStoreQuery.Timing TIMING = new ParallelStoreQuery.Timing(Duration.ofSeconds(2),
			Duration.ofMinutes(1), Duration.ZERO);

	private final Workhorse workhorse;

	private final AllIssues allIssues;

	private final ParallelStoreQuery<IssueFacts> allStores;

	private AllIssues.@Nullable Snapshot examined;

	private IssueFacts ofOnlyStore = IssueFacts.unknown(List.of());

	private Map<String, Answer<IssueFacts>> byStore = Map.of();

	IssueFactsReader(Workhorse workhorse, AllIssues allIssues) {
		this.workhorse = workhorse;
		this.allIssues = allIssues;
		this.allStores = new ParallelStoreQuery<>(workhorse, TIMING, this::readCurrentStore);
	}

	void refresh() {
		AllIssues.Snapshot latest = this.allIssues.latest();
		if (latest == null || latest.equals(this.examined)) {
			return;
		}
		if (this.workhorse.hasStores()) {
			this.byStore = (latest.issues().isEmpty()) ? Map.of() : this.allStores.resultsByStore();
		}
		else {
			this.ofOnlyStore = OperatorCalls.run(this::readCurrentStore);
		}
		this.examined = latest;
	}

	private IssueFacts readCurrentStore() {
		return IssueFacts.read(this.workhorse, this.allIssues.latestOf(this.workhorse.currentStore().orElse(null)));
	}

	IssueFacts factsOf(StoreSnapshot store) {
		if (store.name() == null) {
			return this.ofOnlyStore;
		}
		Answer<IssueFacts> answer = this.byStore.get(store.name());
		return (answer != null) ? answer.value() : IssueFacts.unknown(store.issues());
	}

}
