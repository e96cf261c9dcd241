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
 * The log names uses of keys that would lose or reorder work without an error.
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
	void debounceWithoutFollowUpIsExplainedBeforeARequestIsDropped() {
		Queue queue = this.caller.queue();
		Debounce debounce = Debounce.reset(this.key, MINUTE);
		queue.enqueue("index", 1, EnqueueOptions.debounce(debounce.followUp()));
		queue.enqueueWithResult("index", 1, EnqueueOptions.debounce(debounce));
		assertThat(this.logs.containing("followUp")).isEmpty();
		queue.enqueue("index", 1, EnqueueOptions.debounce(debounce));
		queue.enqueue("index", 1, EnqueueOptions.debounce(debounce));
		assertThat(this.logs.containing("followUp")).singleElement().asString().startsWith("INFO Job type 'index'");
	}

	@Test
	void debounceThatReplacesAnotherTypeWarnsUnlessItsScopeIsNamed() {
		Queue queue = this.caller.queue();
		EnqueueOptions scoped = EnqueueOptions.debounce(Debounce.reset(this.key, MINUTE).scope("switch"));
		queue.enqueue("enable", 1, scoped);
		queue.enqueue("disable", 1, scoped);
		EnqueueOptions plain = EnqueueOptions.debounce(Debounce.reset(this.key, MINUTE));
		queue.enqueue("index", 1, plain);
		queue.enqueue("index", 2, plain);
		assertThat(this.logs.warnings()).isEmpty();
		queue.enqueue("mail", 1, plain);
		assertThat(this.logs.warnings()).singleElement()
			.asString()
			.contains("'mail' replaced a job of type 'index'", "scope");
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
