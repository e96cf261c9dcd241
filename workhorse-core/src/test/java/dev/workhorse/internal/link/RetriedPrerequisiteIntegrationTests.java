package dev.workhorse.internal.link;

import java.time.Duration;
import java.util.UUID;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.internal.recurring.Dispatchers;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A check does not lock the prerequisites of {@code afterEnd}, so a retry can commit
 * between its reading of the links and its decision.
 */
class RetriedPrerequisiteIntegrationTests extends AbstractLinkTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(START);

	RetriedPrerequisiteIntegrationTests() {
		super(database);
	}

	@Test
	void retryBetweenTwoReleasesKeepsTheOrderOfTheDependents() {
		UUID prerequisite = enqueue("prerequisite", NOW);
		EnqueueOptions inOrder = NOW.queue("ordered").concurrencyKey("account").afterEnd(prerequisite);
		UUID first = enqueue("first", inOrder);
		UUID second = enqueue("second", inOrder);
		database.clock().advance(Duration.ofMinutes(1));
		new Dispatchers(database).end(prerequisite, "failed");
		release(first);
		this.jobs.retry(prerequisite, "once", AUDIT);
		release(second);
		runDue();
		assertThat(this.ran).containsSubsequence("first", "second");
	}

	private static void release(UUID waiter) {
		database.jdbc().update("""
				update workhorse.job_waiter
				set released = workhorse.decide_waiter(job_id, false, workhorse.clock()) = 'released'
				where job_id = ?
				""", waiter);
	}

}
