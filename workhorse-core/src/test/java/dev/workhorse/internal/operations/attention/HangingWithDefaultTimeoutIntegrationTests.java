package dev.workhorse.internal.operations.attention;

import java.time.Duration;

import dev.workhorse.operations.Issue;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class HangingWithDefaultTimeoutIntegrationTests extends AbstractProviderTests {

	// Only the database's clock moves, so the node does not end the attempt.
	@Test
	void jobHangsOnlyAfterTheTimeoutOfItsNode() {
		start((node) -> node.executionTimeout(Duration.ofHours(2)), this.mail);
		hang(1, enqueue(1));
		this.fleet.jump(Duration.ofMinutes(90));
		assertThat(this.fleet.issues()).extracting(Issue::kind).doesNotContain("hanging");
		this.fleet.jump(Duration.ofMinutes(40));
		assertThat(issue("hanging").nextStep()).endsWith(NextStep.PAST_TIMEOUT.text());
	}

}
