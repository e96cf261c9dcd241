package dev.workhorse.sample.updates;

import java.time.Duration;
import java.util.List;

import dev.workhorse.conductor.InvokeOutcome;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.Jobs;
import dev.workhorse.sample.updates.UpdateService.OrderStatus;
import dev.workhorse.test.AutoConfigureWorkhorse;
import dev.workhorse.test.JobTester;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.jdbc.core.simple.JdbcClient;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A change that comes while the one before is being worked on needs real workers.
 */
@SpringBootTest(properties = { "sample.feed=false", "sample.slow-work=5s" })
@AutoConfigureWorkhorse(workers = true)
@Tag(Kind.PROCESS)
class PackingIntegrationTests {

	@Autowired
	private UpdateService updates;

	@Autowired
	private Jobs store;

	@Autowired
	private JobTester jobs;

	@Autowired
	private JdbcClient jdbc;

	@Test
	void orderThatMovesOnWhileItIsPackedIsShippedAfterwards() {
		var packing = this.updates.status(new OrderStatus("A-2", "packing"), Duration.ZERO).jobId();
		Polling.await("packing").until(() -> this.store.find(packing).orElseThrow().state(), JobState.RUNNING::equals);
		var shipped = this.updates.status(new OrderStatus("A-2", "shipped"), Duration.ZERO);
		assertThat(shipped.outcome()).isEqualTo(InvokeOutcome.CREATED);
		assertThat(shipped.jobId()).isNotEqualTo(packing);
		this.jobs.awaitDone();
		List<String> done = this.jdbc.sql("select value from updates_done where subject = 'A-2' order by job_id")
			.query(String.class)
			.list();
		assertThat(done).containsExactly("packing", "shipped");
	}

}
