package dev.workhorse.docs.steps;

import java.time.Duration;
import java.util.List;

import dev.workhorse.Queue;
import dev.workhorse.test.AutoConfigureWorkhorse;
import dev.workhorse.test.CrashTest;
import dev.workhorse.test.JobTester;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.jdbc.test.autoconfigure.JdbcTest;
import org.springframework.test.context.ContextConfiguration;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the manual's examples of caught failures and changed handlers.
 */
@JdbcTest
@AutoConfigureWorkhorse(strict = true)
@ContextConfiguration(classes = OrderSteps.class)
@Tag(Kind.DOCS)
class StepExamplesIntegrationTests {

	@Autowired
	private Queue queue;

	@Autowired
	private JobTester jobs;

	@Autowired
	private OrderSteps orders;

	@BeforeEach
	void reset() {
		this.orders.calls.clear();
		this.orders.refusesCard = false;
	}

	// After a crash that loses the refusal, the card is tried again, and accepted.
	@CrashTest
	void orderIsPaidOnce() {
		this.orders.refusesCard = true;
		this.queue.enqueue("order.pay", "o-1");
		this.jobs.advance(Duration.ofDays(15));
		assertThat(this.orders.calls).isIn(List.of("invoice o-1", "ship o-1"), List.of("charge o-1", "ship o-1"));
	}

	@Test
	void cardThatWasRefusedBeforeTheUpgradeIsNotCharged() {
		this.orders.runsFirstVersion = true;
		this.queue.enqueue("order.pay-after-upgrade", "old");
		this.jobs.runDue();
		this.orders.runsFirstVersion = false;
		this.queue.enqueue("order.pay-after-upgrade", "new");
		this.jobs.advance(Duration.ofDays(15));
		assertThat(this.orders.calls).containsExactlyInAnyOrder("invoice old", "ship old", "charge new", "ship new");
	}

	@Test
	void onlyAJobThatWasNotAsleepGetsTheNewStep() {
		this.orders.runsFirstVersion = true;
		this.queue.enqueue("order.ship", "old");
		this.jobs.runDue();
		this.orders.runsFirstVersion = false;
		this.queue.enqueue("order.ship", "new");
		this.jobs.advance(Duration.ofDays(15));
		assertThat(this.orders.calls).containsExactlyInAnyOrder("ship old", "check new", "ship new");
	}

}
