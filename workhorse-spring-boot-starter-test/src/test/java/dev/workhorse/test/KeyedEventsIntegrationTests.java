package dev.workhorse.test;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

import dev.workhorse.ConcurrencyKey;
import dev.workhorse.conductor.Conductor;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.transaction.annotation.Transactional;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The tester keeps the order of events with a concurrency key, as a worker does, although
 * its clock stands still.
 */
@SpringBootTest(classes = { Shop.class, KeyedEventsIntegrationTests.Ledger.class },
		properties = "workhorse.worker.queues.ledger.ordered=true")
@Tag(Kind.EXHAUSTIVE)
class KeyedEventsIntegrationTests {

	@Autowired
	private JobTester jobs;

	@Autowired
	private Conductor conductor;

	@Autowired
	private Ledger ledger;

	@Test
	void subscribersOfAKeyWaitForTheRetryOfAnEarlierOne() {
		emitAndRun();
	}

	@Test
	@Transactional
	void orderHoldsInATestThatIsRolledBack() {
		emitAndRun();
	}

	private void emitAndRun() {
		this.ledger.lines.clear();
		IntStream.range(10, 40).forEach((number) -> this.conductor.emit("booked", new Booked("acme", number)));
		this.conductor.emit("booked", new Booked("globex", 40));
		this.jobs.ignoringFailures().runDue();
		assertThat(this.ledger.lines).containsExactlyInAnyOrder("acme 10", "globex 40");
		this.jobs.advance(Duration.ofMinutes(1));
		assertThat(this.ledger.lines).filteredOn((line) -> line.startsWith("acme")).hasSize(30).isSorted();
	}

	record Booked(@ConcurrencyKey String customer, int number) {
	}

	static class Ledger {

		private final List<String> lines = new ArrayList<>();

		@JobHandler(value = "book", event = "booked", eventQueue = "ledger", retryPolicy = "fixed:1m")
		void book(Booked booked, JobContext job) {
			if (booked.number() == 11 && job.attempt() == 1) {
				throw new IllegalStateException("The ledger is busy");
			}
			this.lines.add(job.concurrencyKey() + " " + booked.number());
		}

	}

}
