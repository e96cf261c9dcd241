package dev.workhorse.internal.operations.attention;

import java.time.Duration;
import java.util.List;

import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.Subscription;
import dev.workhorse.operations.Audit;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.dao.DataAccessException;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Follows the advice for a subscriber that is gone, while a trigger emits its event.
 */
@Tag(Kind.EXHAUSTIVE)
class LastSubscriberIntegrationTests extends AbstractFleetTests {

	private static final Audit ADA = new Audit("ada", "rolled back");

	@BeforeEach
	void createTheTrigger() {
		this.database.jdbc().execute("""
				create table orders (id integer);
				create function emit_paid() returns trigger language plpgsql as $$
				begin
				  perform workhorse.emit('paid', '"x"');
				  return null;
				end $$;
				create trigger paid after insert on orders for each row execute function emit_paid()""");
	}

	@Test
	void insertsKeepWorkingIfTheTriggerIsRemovedFirst() {
		loseReceiptBeside(subscriber("refund", "refunded"));
		assertWarningAboutTheTrigger();

		this.database.jdbc().execute("drop trigger paid on orders");
		this.web.jobs().endSubscription("paid", "receipt", ADA);

		insertAnOrder();
		assertThat(this.database.count("job")).isOne();
	}

	@Test
	void insertsFailIfTheTriggerStays() {
		loseReceiptBeside(working("other"));
		this.web.jobs().endSubscription("paid", "receipt", ADA);
		assertThatExceptionOfType(DataAccessException.class).isThrownBy(this::insertAnOrder);
	}

	@Test
	void triggerStaysForAnotherSubscriber() {
		loseReceiptBeside(subscriber("receipts", "paid"));
		assertThat(advice().step()).isEqualTo(NextStep.SUBSCRIBER_GONE.advice().step());

		this.web.jobs().endSubscription("paid", "receipt", ADA);

		insertAnOrder();
		this.fleet.pass(Duration.ofSeconds(10));
		this.fleet.workUntil(() -> succeeded("receipts") == 2);
	}

	@Test
	void endedSubscriptionIsNoOtherSubscriber() {
		this.fleet.start(List.of(subscriber("invoice", "paid")));
		this.fleet.stopAll();
		this.web.jobs().endSubscription("paid", "invoice", ADA);
		loseReceiptBeside(working("other"));
		assertWarningAboutTheTrigger();
	}

	private static HandlerDefinition subscriber(String type, String event) {
		return working(type).subscribedTo(Subscription.to(event));
	}

	private void loseReceiptBeside(HandlerDefinition remaining) {
		this.fleet.start(List.of(subscriber("receipt", "paid")));
		this.fleet.stopAll();
		this.fleet.start(List.of(remaining));
		insertAnOrder();
		this.fleet.pass(Duration.ofMinutes(1));
	}

	private void insertAnOrder() {
		this.database.jdbc().update("insert into orders values (1)");
	}

	private Advice advice() {
		assertThat(kinds()).containsExactly("unhandled!");
		return this.fleet.findings().get(0).advice();
	}

	private void assertWarningAboutTheTrigger() {
		assertThat(advice().step()).startsWith(NextStep.LAST_SUBSCRIPTION.text("'paid'"))
			.endsWith(NextStep.SUBSCRIBER_GONE.advice().step());
		assertThat(advice().kind().remedy()).isEqualTo("end-subscription");
	}

}
