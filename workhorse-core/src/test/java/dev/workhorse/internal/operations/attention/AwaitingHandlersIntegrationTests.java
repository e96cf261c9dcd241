package dev.workhorse.internal.operations.attention;

import java.time.Duration;
import java.util.List;
import java.util.UUID;

import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.QueueLimits;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Follows the runbook while handlers await jobs of their own full queue.
 */
@Tag(Kind.EXHAUSTIVE)
class AwaitingHandlersIntegrationTests extends AbstractProviderTests {

	@Test
	void abortChangesNothingButAHigherConcurrencyRunsEveryJob() {
		start((node) -> node.workOn("default", 2).handler(working("part")), handler("mail", (value, job) -> {
			UUID part = this.web.queue().enqueue("part", value);
			this.begun.add(value);
			return this.fleet.blockIn(() -> this.web.workflows().await(part, String.class, Duration.ofHours(1)));
		}));
		List<UUID> ids = enqueue(3);
		this.fleet.work();
		this.fleet.workUntil(() -> this.begun.size() == 2);
		this.fleet.pass(BEAT.multipliedBy(4));
		assertThat(issue("late").nextStep()).startsWith("Nothing finishes");
		assertThat(apply(BulkAction.abort(), ids).applied()).isEqualTo(2);
		this.fleet.pass(BEAT);
		this.fleet.workUntil(() -> this.begun.size() == 4);
		assertThat(succeeded("part")).isZero();
		this.jobs.overrideLimits("default", QueueLimits.none().withConcurrency(ids.size() + 1), ADA);
		this.fleet.pass(BEAT);
		this.fleet.workUntil(() -> succeeded("mail") == 3);
		assertThat(summaries()).isEmpty();
	}

}
