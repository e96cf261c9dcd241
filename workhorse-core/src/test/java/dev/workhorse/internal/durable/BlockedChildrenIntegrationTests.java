package dev.workhorse.internal.durable;

import java.time.Duration;
import java.util.UUID;

import dev.workhorse.CoreDatabase;
import dev.workhorse.handler.ChildOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.operations.AbstractStoreTests;
import dev.workhorse.operations.JobState;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A wait is refused only if its child can never start, because of a key in an ordered
 * queue.
 */
@Tag(Kind.EXHAUSTIVE)
class BlockedChildrenIntegrationTests extends AbstractStoreTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(START);

	BlockedChildrenIntegrationTests() {
		super(database);
	}

	private final Workhorse ordered = database.builder()
		.manual()
		.maxAttempts(1)
		.workOn("ordered", 1)
		.ordered("ordered")
		.handler(HandlerDefinition.of("holder", String.class, (how, job) -> {
			job.invokeChild("child", "middle", how);
			if (how.equals("sleeps")) {
				job.sleep("pause", HOUR);
			}
			return job.awaitChild("child", String.class);
		}))
		.handler(HandlerDefinition.of("middle", String.class, (how, job) -> {
			job.invokeChild("child", "unhandled", how,
					ChildOptions.defaults()
						.queue(how.equals("other queue") ? "default" : "ordered")
						.concurrencyKey(how.equals("other key") ? "bob" : "ada"));
			return job.awaitChild("child", String.class);
		}))
		.build();

	@ParameterizedTest
	@CsvSource({ "waits, FAILED", "sleeps, WAITING", "other key, WAITING", "other queue, WAITING" })
	void childNeedsTheKeyOfAnAncestorThatWaitsForIt(String how, JobState expected) {
		this.ordered.start();
		UUID holder = this.ordered.queue().enqueue("holder", how, NOW.queue("ordered").concurrencyKey("ada"));
		this.ordered.run(holder);
		this.ordered.run(child(holder));
		this.ordered.stop(Duration.ZERO);
		assertThat(state(child(holder))).isEqualTo(expected);
	}

	@Test
	void ancestorWhoseQueueIsNotOrderedOwnsNoKey() {
		handle("plain", (text, job) -> {
			job.invokeChild("child", "unhandled", text, ChildOptions.defaults().concurrencyKey("ada"));
			return job.awaitChild("child", String.class);
		});
		assertThat(state(run("plain", NOW.concurrencyKey("ada")))).isEqualTo(JobState.WAITING);
	}

}
