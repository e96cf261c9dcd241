package dev.workhorse.autoconfigure.internal.event;

import java.util.List;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.workhorse.JobKey;
import dev.workhorse.JobType;
import dev.workhorse.Queue;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.event.DurableEventListener;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.Jobs;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for events of several classes that reach one listener with the same key.
 */
class EventIdempotencyKeysIntegrationTests {

	@AutoClose
	private static final TestDatabase database = TestJobStore.migratedDatabase();

	private final ApplicationContextRunner publisher = TestJobStore.application(database)
		.withUserConfiguration(Listeners.class)
		.withPropertyValues("workhorse.worker.enabled=false");

	@Test
	void eachClassIsHandledOnceByEachListener() {
		this.publisher.run((context) -> {
			List<OrderEvent> events = List.of(new Placed(1, "a"), new Shipped(1, "a"), new Placed(1, "b"),
					new Shipped(1, "b"));
			new TransactionTemplate(context.getBean(PlatformTransactionManager.class))
				.executeWithoutResult((status) -> events.forEach(context::publishEvent));
			events.forEach(context::publishEvent);
			assertThat(jobs(1)).containsExactly("history placed", "history shipped", "mail placed", "mail shipped");
		});
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void secondClassKeepsItsKeyAfterTheFirstKeyIsFree() {
		this.publisher.run((context) -> {
			context.publishEvent(new Placed(2, "a"));
			context.publishEvent(new Shipped(2, "a"));
			assertThat(context.getBean(Jobs.class).release("history", "2", new Audit("test", "expired"))).isTrue();
			context.publishEvent(new Shipped(2, "a"));
			assertThat(jobs(2)).hasSize(4);
		});
	}

	@Test
	void nodesOfEarlierReleasesShareTheKeyOfTheFirstEvent() {
		this.publisher.run((context) -> {
			Queue released = context.getBean(Queue.class);
			released.enqueue("history", new Placed(3, "a"));
			context.publishEvent(new Placed(3, "a"));
			released.enqueue("mail", new Placed(3, "a"));
			assertThat(jobs(3)).containsExactly("history placed", "mail placed");
		});
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void secondClassCanHoldItsKeyWhileItsJobIsUnfinished() {
		this.publisher.run((context) -> {
			List.of(new Placed(4, "a"), new Viewed(4), new Viewed(4)).forEach(context::publishEvent);
			assertThat(jobs(4)).containsExactly("history placed", "history viewed", "mail placed", "mail viewed");
			assertThat(new JdbcTemplate(database.dataSource())
				.queryForList("select key_mode from workhorse.job where payload ->> 'kind' = 'viewed'", String.class))
				.containsOnly("while-unfinished");
		});
	}

	private static List<String> jobs(int order) {
		return new JdbcTemplate(database.dataSource()).queryForList(
				"select type || ' ' || (payload ->> 'kind') from workhorse.job where payload -> 'order' = to_jsonb(?) order by 1",
				String.class, order);
	}

	@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
	@JsonSubTypes({ @JsonSubTypes.Type(value = Placed.class, name = "placed"),
			@JsonSubTypes.Type(value = Shipped.class, name = "shipped"),
			@JsonSubTypes.Type(value = Viewed.class, name = "viewed") })
	sealed interface OrderEvent {

	}

	record Placed(@JobKey int order, String note) implements OrderEvent {
	}

	record Shipped(@JobKey int order, String note) implements OrderEvent {
	}

	@JobType(value = "order.viewed", keyWhileUnfinished = true)
	record Viewed(@JobKey int order) implements OrderEvent {
	}

	static class Listeners {

		@DurableEventListener(id = "history")
		void history(OrderEvent event) {
		}

		@DurableEventListener(id = "mail")
		void mail(OrderEvent event) {
		}

	}

}
