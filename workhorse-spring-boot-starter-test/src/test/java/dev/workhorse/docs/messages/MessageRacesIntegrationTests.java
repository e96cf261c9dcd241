package dev.workhorse.docs.messages;

import java.io.IOException;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;

import dev.workhorse.docs.messages.OrderMessages.ShipOrder;
import dev.workhorse.test.AutoConfigureWorkhorse;
import dev.workhorse.test.JobTester;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.Race;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.jdbc.test.autoconfigure.JdbcTest;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Races the callers of the recipes in {@code docs/recipes/messages.md} against each other
 * and against worker threads.
 */
@Tag(Kind.PROCESS)
@JdbcTest
@Transactional(propagation = Propagation.NOT_SUPPORTED)
@AutoConfigureWorkhorse(workers = true)
@ContextConfiguration(classes = { OrderMessages.class, FakeCarrier.class, ChatSessions.class, ChatTables.class })
class MessageRacesIntegrationTests {

	private static final int ROUNDS = 50;

	@Autowired
	private ChatTables tables;

	@Autowired
	private JobTester jobs;

	@BeforeEach
	void createTables() throws IOException {
		this.tables.create();
	}

	@AfterEach
	void dropTables() {
		this.tables.drop();
	}

	@Test
	void bothMessagesAndTheirRepeatsReachOneJob(@Autowired OrderMessages orders, @Autowired FakeCarrier carrier) {
		for (int round = 0; round < ROUNDS; round++) {
			long order = round;
			Race.Outcomes<UUID> race = Race.of(4).run((thread) -> {
				String kind = (thread % 2 == 0) ? "paid" : "packed";
				return orders.receive(order, kind, kind + "-" + order);
			});
			assertThat(race.failures()).isEmpty();
			assertThat(race.values()).containsOnly(race.values().get(0));
		}
		Polling.await().until(carrier.bookings::size, (size) -> size == ROUNDS);
		this.jobs.awaitDone(Polling.TIMEOUT);
		assertThat(carrier.bookings)
			.allSatisfy((order, booking) -> assertThat(booking).isEqualTo("paid-%d packed-%d", order, order));
		assertThat(this.jobs).hasEnqueued(ShipOrder.class).times(ROUNDS);
	}

	@Test
	void noMessageIsLostOrDoubledWhileSessionsEndAndStart(@Autowired ChatSessions chats) {
		for (int round = 0; round < ROUNDS; round++) {
			int first = round * 2;
			// two messages, each of them twice, while the previous session may still run
			Race.Outcomes<String> race = Race.of(4).run((thread) -> {
				String message = "m" + (first + thread % 2);
				chats.receive(message, "ada", message);
				return message;
			});
			assertThat(race.failures()).isEmpty();
			if (round % 10 == 9) {
				// no later message can make up for one that was left in the inbox
				assertHandledOnce(first + 2);
			}
		}
	}

	private void assertHandledOnce(int messages) {
		List<String> sent = IntStream.range(0, messages).mapToObj((message) -> "m" + message).toList();
		Polling.await().until(() -> this.tables.transcript("ada").size(), (size) -> size >= messages);
		this.jobs.awaitDone(Polling.TIMEOUT);
		assertThat(this.tables.transcript("ada")).containsExactlyInAnyOrderElementsOf(sent);
	}

}
