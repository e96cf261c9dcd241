package dev.workhorse.internal.accept;

import java.time.Duration;
import java.util.UUID;

import dev.workhorse.CoreDatabase;
import dev.workhorse.Debounce;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.Queue;
import dev.workhorse.internal.worker.Logs;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A caller of the queue who is given an id alone is warned if its payload will not run.
 */
class UntakenRequestsIntegrationTests {

	@Test
	void debouncedPayloadThatComesTooLateIsWarnedOfOnce() {
		try (CoreDatabase database = CoreDatabase.create(); Logs logs = new Logs()) {
			Queue queue = database.queue();
			EnqueueOptions options = EnqueueOptions
				.debounce(Debounce.reset("late", Duration.ofMinutes(1)).withoutFollowUp());
			UUID job = queue.enqueue("sync", "first", options);
			database.jdbc().update("""
					update workhorse.job_run
					set state = 'running', attempt = 1, fence = 1, worker = gen_random_uuid(),
					  started_at = workhorse.clock(), lease_until = workhorse.clock() + interval '1 hour'
					where job_id = ?
					""", job);
			assertThat(queue.enqueue("sync", "first", options)).isEqualTo(job);
			queue.enqueueWithResult("sync", "second", options);
			assertThat(logs.warnings()).as("an equal repeat, and a caller who is told").isEmpty();
			assertThat(queue.enqueue("sync", "second", options)).isEqualTo(job);
			assertThat(queue.enqueue("sync", "third", options)).isEqualTo(job);
			assertThat(logs.warnings()).singleElement().asString().contains("'sync'", "remove withoutFollowUp()");
		}
	}

}
