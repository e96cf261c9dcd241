package dev.workhorse.internal.accept;

import java.time.Duration;
import java.util.UUID;

import dev.workhorse.CoreDatabase;
import dev.workhorse.Debounce;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.JobType;
import dev.workhorse.Queue;
import dev.workhorse.conductor.Conductor;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.internal.worker.Logs;
import dev.workhorse.internal.worker.Nodes;
import dev.workhorse.operations.JobState;
import dev.workhorse.runtime.Workhorse;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Right uses of keys get no advice in the log.
 */
class KeyAdviceIntegrationTests {

	private static final Duration MINUTE = Duration.ofMinutes(1);

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	@AutoClose
	private final Nodes nodes = new Nodes(database);

	@AutoClose
	private final Logs logs = new Logs();

	private final Workhorse caller = database.builder().build();

	private final String key = database.unique("key");

	@Test
	void invokeThatNamesTheQueueOfItsTypeKeepsItsKey() {
		Conductor conductor = this.caller.conductor();
		UUID plain = conductor.invoke("crm.sync", new Sync(1), InvokeOptions.latest(this.key));
		InvokeOptions named = InvokeOptions.latest(this.key).queue("crm");
		UUID other = conductor.invoke("crm.sync", new Sync(2), named);
		assertThat(conductor.invoke("crm.sync", new Sync(3), named)).isEqualTo(other).isNotEqualTo(plain);
		assertThat(this.logs.warnings()).isEmpty();
	}

	@Test
	void debounceOfEitherRuleLogsNoAdvice() {
		Queue queue = this.caller.queue();
		Debounce debounce = Debounce.reset(this.key, MINUTE);
		UUID job = queue.enqueue("index", 1, EnqueueOptions.debounce(debounce));
		assertThat(queue.enqueue("mail", 2, EnqueueOptions.debounce(debounce.withoutFollowUp()))).isEqualTo(job);
		assertThat(this.logs.containing("ollowUp")).isEmpty();
		assertThat(this.logs.warnings()).isEmpty();
	}

	@Test
	void concurrencyKeyWithoutALimitIsNoMistake() {
		Workhorse node = this.nodes
			.start((builder) -> builder.handler(Nodes.handling(this.key, Integer.class, (payload, job) -> "done")));
		this.nodes.await(node.queue().enqueue(this.key, 1, EnqueueOptions.defaults().concurrencyKey("ada")),
				JobState.SUCCEEDED);
		assertThat(this.logs.warnings()).isEmpty();
	}

	@JobType(value = "crm.sync", queue = "crm")
	record Sync(int version) {
	}

}
