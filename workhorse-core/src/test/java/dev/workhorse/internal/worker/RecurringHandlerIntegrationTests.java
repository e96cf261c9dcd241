package dev.workhorse.internal.worker;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import dev.workhorse.CoreDatabase;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.recurring.Occurrence;
import dev.workhorse.recurring.Recurrence;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Workers run recurring jobs in time, and their handlers see the occurrence.
 */
class RecurringHandlerIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	@AutoClose
	private final Nodes nodes = new Nodes(database);

	@Test
	void occurrencesRunInTimeOnOneOfSeveralNodes() {
		database.clock().freezeAt(Instant.parse("2026-12-01T00:00:00.5Z"));
		List<Occurrence> ran = new CopyOnWriteArrayList<>();
		HandlerDefinition handler = HandlerDefinition.of("tick", String.class, (payload, job) -> {
			assertThat(payload).isEqualTo("tock");
			ran.add(job.occurrence());
			return null;
		});
		Workhorse node = this.nodes.start((builder) -> builder.handler(handler).pollInterval(Duration.ofSeconds(1)));
		this.nodes.start((builder) -> builder.handler(handler).pollInterval(Duration.ofSeconds(1)));
		node.recurringJobs().put("every second", "tick", "tock", Recurrence.every(Duration.ofSeconds(1)));
		for (int second = 1; second <= 5; second++) {
			int runs = second;
			this.nodes.pass(Duration.ofSeconds(1));
			Polling.await("run " + runs).until(() -> ran.size() == runs && database.count("job_run") == 0);
		}
		node.recurringJobs().remove("every second");
		for (int i = 1; i < ran.size(); i++) {
			assertThat(ran.get(i).previous()).isEqualTo(ran.get(i - 1).planned());
			assertThat(ran.get(i).planned()).isEqualTo(ran.get(i - 1).planned().plusSeconds(1));
		}
	}

}
