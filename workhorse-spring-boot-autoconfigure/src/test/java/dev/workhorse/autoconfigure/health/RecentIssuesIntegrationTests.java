package dev.workhorse.autoconfigure.health;

import java.time.Duration;
import java.time.Instant;
import java.util.stream.IntStream;

import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.autoconfigure.internal.AllIssues;
import dev.workhorse.internal.loop.NodeClock;
import dev.workhorse.internal.operations.attention.IssueWatch;
import dev.workhorse.operations.Audit;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.DatabaseClock;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link RecentIssues}.
 */
@Tag(Kind.EXHAUSTIVE)
class RecentIssuesIntegrationTests {

	private static final Audit ADA = new Audit("ada", "maintenance");

	@AutoClose
	private final TestDatabase database = TestJobStore.migratedDatabase();

	@Test
	void lookOfAnotherNodeAgesFromWhenThatNodeTookIt() {
		DatabaseClock clock = DatabaseClock.install(this.database.dataSource());
		clock.freezeAt(Instant.parse("2030-01-01T00:00:00Z"));
		Workhorse other = Workhorse.builder(this.database.dataSource()).build();
		IntStream.range(0, 20).forEach((queue) -> other.jobs().pause("queue-" + queue, ADA));
		AllIssues issues = new AllIssues(Workhorse.builder(this.database.dataSource()).build());
		RecentIssues health = new RecentIssues(issues);
		Polling.await("the first read").until(() -> health.get() != null);
		new AllIssues(other).readAndCache();
		new AllIssues(other).readAndCache();
		other.jobs().pause("one-more", ADA);
		NodeClock.advance(IssueWatch.MAX_AGE);
		clock.advance(IssueWatch.MAX_AGE.minusMillis(1));

		assertThat(issues.readAndCache(IssueWatch.MAX_AGE).issues()).hasSize(20);
		assertThat(issues.isYoungerThan(Duration.ofSeconds(29))).isFalse();

		clock.advance(Duration.ofMillis(1));
		Polling.await("the next look").atMost(Duration.ofSeconds(25)).until(() -> health.get().issues().size() == 21);
	}

}
