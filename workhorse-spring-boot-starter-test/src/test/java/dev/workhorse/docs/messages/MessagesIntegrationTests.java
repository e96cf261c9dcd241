package dev.workhorse.docs.messages;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;

import dev.workhorse.EnqueueIdempotencyConflictException;
import dev.workhorse.docs.messages.OrderMessages.ShipOrder;
import dev.workhorse.handler.WaitTimeoutException;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.Jobs;
import dev.workhorse.test.AutoConfigureWorkhorse;
import dev.workhorse.test.CrashTest;
import dev.workhorse.test.JobTester;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.workflow.SignalRefusedException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.jdbc.test.autoconfigure.JdbcTest;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.context.ContextConfiguration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Runs the recipes of {@code docs/recipes/messages.md}, one job at a time.
 */
@JdbcTest
@AutoConfigureWorkhorse(strict = true)
@ContextConfiguration(classes = { OrderMessages.class, FakeCarrier.class, ChatSessions.class, ChatTables.class })
@Tag(Kind.DOCS)
class MessagesIntegrationTests {

	@Autowired
	private OrderMessages orders;

	@Autowired
	private FakeCarrier carrier;

	@Autowired
	private ChatSessions chats;

	@Autowired
	private ChatTables tables;

	@Autowired
	private JobTester jobs;

	@BeforeEach
	void reset() throws IOException {
		this.carrier.bookings.clear();
		this.tables.create();
	}

	@CrashTest
	void orderIsShippedOnceWhicheverMessageComesFirst() {
		this.orders.receive(1, "paid", "payment-1");
		this.orders.receive(2, "packed", "parcel-2");
		this.jobs.runDue();
		assertThat(this.carrier.bookings).isEmpty();
		this.orders.receive(1, "packed", "parcel-1");
		this.orders.receive(2, "paid", "payment-2");
		this.jobs.runDue();
		assertThat(this.carrier.bookings).isEqualTo(Map.of(1L, "payment-1 parcel-1", 2L, "payment-2 parcel-2"));
		assertThat(this.jobs).hasEnqueued(ShipOrder.class).times(2);
	}

	@Test
	void repeatChangesNothingUntilTheKeyExpires() {
		UUID job = this.orders.receive(1, "paid", "payment-1");
		this.orders.receive(1, "packed", "parcel-1");
		this.jobs.advance(Duration.ofDays(89));
		assertThat(this.orders.receive(1, "paid", "payment-1")).isEqualTo(job);
		assertThat(this.jobs.advance(Duration.ofDays(2))).isZero();
		assertThat(this.orders.receive(1, "paid", "payment-1")).isNotEqualTo(job);
	}

	@Test
	void secondMessageOfAKindWithOtherContentIsAConflict() {
		this.orders.receive(1, "paid", "payment-1");
		assertThatExceptionOfType(EnqueueIdempotencyConflictException.class)
			.isThrownBy(() -> this.orders.receive(1, "paid", "payment-2"));
	}

	@Test
	void messageAfterTheTimeoutIsRefusedUntilTheDeadLetterIsRetried(@Autowired Jobs operations) {
		UUID job = this.orders.receive(1, "paid", "payment-1");
		this.jobs.ignoringFailures().advance(Duration.ofDays(15));
		assertThat(this.jobs).hasFailed(ShipOrder.class).withError(WaitTimeoutException.class);
		assertThatExceptionOfType(SignalRefusedException.class)
			.isThrownBy(() -> this.orders.receive(1, "packed", "parcel-1"));
		operations.retry(job, "ticket-1", new Audit("ada", "The parcel was found"));
		this.orders.receive(1, "packed", "parcel-1");
		this.jobs.runDue();
		assertThat(this.carrier.bookings).isEqualTo(Map.of(1L, "payment-1 parcel-1"));
	}

	@CrashTest
	void sessionHandlesEachMessageOnceAndStartsAgain() {
		this.chats.receive("m1", "ada", "one");
		this.chats.receive("m2", "ada", "two");
		this.jobs.runDue();
		this.chats.receive("m1", "ada", "one");
		this.chats.receive("m3", "ada", "three");
		this.jobs.runDue();
		assertThat(this.tables.transcript("ada")).containsExactly("one", "two", "three");
		assertThat(this.jobs).hasEnqueued("chat.session").times(2);
	}

	@Test
	void nextSessionHandlesTheMessagesOfOneThatFailed(@Autowired JdbcTemplate jdbc) {
		jdbc.execute("alter table transcript add constraint broken check (text <> 'two')");
		this.chats.receive("m1", "ada", "one");
		this.chats.receive("m2", "ada", "two");
		this.jobs.ignoringFailures().runDue();
		assertThat(this.tables.transcript("ada")).isEmpty();
		jdbc.execute("alter table transcript drop constraint broken");
		this.chats.receive("m3", "ada", "three");
		this.jobs.runDue();
		assertThat(this.tables.transcript("ada")).containsExactly("one", "two", "three");
	}

}
