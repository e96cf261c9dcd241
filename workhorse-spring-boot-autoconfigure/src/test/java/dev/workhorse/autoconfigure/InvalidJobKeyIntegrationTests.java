package dev.workhorse.autoconfigure;

import java.util.List;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.InvalidRequestException;
import dev.workhorse.JobKey;
import dev.workhorse.JobType;
import dev.workhorse.Queue;
import dev.workhorse.event.DurableEventListener;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.TestDatabase;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * The refusal of an invalid {@link JobKey} names the member in its message, and keeps the
 * field of the request and what was found.
 */
@NullMarked
class InvalidJobKeyIntegrationTests {

	private static final String MEMBER = "@JobKey on " + Payment.class.getName() + ".paymentId";

	private static final Payment BLANK = new Payment(" ");

	@AutoClose
	private static final TestDatabase database = TestJobStore.migratedDatabase();

	private final Workhorse workhorse = Workhorse.builder(database.dataSource()).build();

	private final Queue queue = this.workhorse.queue();

	@Test
	void blankKeyNamesItsMember() {
		assertThatRefusalNames(() -> this.queue.enqueue(BLANK), "but was blank (from " + MEMBER + ")");
	}

	@Test
	void longKeyNamesItsMember() {
		assertThatRefusalNames(() -> this.queue.enqueue(new Payment("x".repeat(513))), "513 bytes", MEMBER);
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void longKeyOfSeveralMembersNamesThemAll() {
		assertThatRefusalNames(() -> this.queue.enqueue(new Refund("x".repeat(300), "y".repeat(300))),
				"Refund.paymentId", "Refund.reason");
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void oneOfSeveralMembersMayBeBlank() {
		assertThat(this.workhorse.jobs().find(this.queue.enqueue(new Refund("pay_81", "")))).isPresent();
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void foundIsOnlyTheDefectOfTheValue() {
		assertThatFoundIsBlank("key", () -> this.queue.enqueue(BLANK));
		assertThatFoundIsBlank("requests[0].key",
				() -> this.queue.enqueueAll(List.of(new EnqueueRequest("payment.book", BLANK))));
		assertThatFoundIsBlank("dedupeKey", () -> this.workhorse.conductor().invoke("payment.book", BLANK));
		TestJobStore.application(database)
			.withPropertyValues("workhorse.worker.enabled=false")
			.withBean(Ledger.class)
			.run((context) -> assertThatFoundIsBlank("key", () -> context.publishEvent(BLANK)));
	}

	private static void assertThatFoundIsBlank(String field, ThrowingCallable call) {
		assertThatExceptionOfType(InvalidRequestException.class).isThrownBy(call)
			.extracting(InvalidRequestException::field, InvalidRequestException::found)
			.containsExactly(field, "blank");
	}

	private static void assertThatRefusalNames(ThrowingCallable call, String... words) {
		assertThatExceptionOfType(InvalidRequestException.class).isThrownBy(call)
			.satisfies((refusal) -> assertThat(refusal.field()).isEqualTo("key"))
			.withMessageContainingAll(words);
	}

	@JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
	@JsonSubTypes(@JsonSubTypes.Type(Payment.class))
	interface Booking {

	}

	@JobType("payment.book")
	record Payment(@JobKey String paymentId) implements Booking {
	}

	@JobType("payment.refund")
	record Refund(@JobKey String paymentId, @JobKey String reason) {
	}

	static class Ledger {

		@DurableEventListener(id = "ledger")
		void book(Booking booking) {
		}

	}

}
