package dev.workhorse.internal.operations.attention;

import java.time.Duration;

import dev.workhorse.CoreDatabase;
import dev.workhorse.internal.operations.AbstractStoreTests;
import dev.workhorse.operations.Issue;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

/**
 * A queue is late for the jobs that have a handler, whatever other jobs it has.
 */
class LateQueuesIntegrationTests extends AbstractStoreTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(START);

	LateQueuesIntegrationTests() {
		super(database);
	}

	@BeforeEach
	void addANode() {
		addNode("busy", "work", "alive_until = 'infinity'");
	}

	@Test
	void jobOfAMisspelledTypeDoesNotHideThatItsQueueIsLate() {
		enqueue("wrok", NOW);
		database.clock().advance(HOUR);
		enqueue("work", NOW);
		enqueue("work", NOW);
		database.clock().advance(Duration.ofSeconds(11));
		assertThat(this.jobs.issues().items()).extracting(Issue::kind, Issue::jobs)
			.containsExactly(tuple("unhandled", 1L), tuple("late", 2L));
		assertThat(this.jobs.issues().items().get(1).since()).isEqualTo(START.plus(HOUR));
	}

	@Test
	void jobOfAMisspelledTypeDoesNotMakeItsQueueLate() {
		enqueue("wrok", NOW);
		database.clock().advance(HOUR);
		assertThat(this.jobs.issues().items()).extracting(Issue::kind).containsExactly("unhandled");
		enqueue("work", NOW);
		assertThat(this.jobs.issues().items()).extracting(Issue::kind).containsExactly("unhandled");
	}

}
