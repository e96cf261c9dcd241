package dev.workhorse.docs;

import java.time.Duration;

import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.Subscription;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.Jobs;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs what the page about events shows of subscriptions.
 */
@Tag(Kind.DOCS)
class EventsDocsIntegrationTests {

	@AutoClose
	private static final TestDatabase database = TestJobStore.migratedDatabase();

	@Test
	void subscriptionIsDeclaredWithoutSpringAndEnded() {
		HandlerDefinition handler = HandlerDefinition.of("reserve-stock", Object.class, (order, job) -> null)
			.subscribedTo(Subscription.to("order.shipped").where("/digital", "false").payloadFields("id"));
		Workhorse node = Workhorse.builder(database.dataSource()).handler(handler).workerEnabled(false).build();
		node.start();
		node.stop(Duration.ZERO);
		Jobs jobs = Workhorse.builder(database.dataSource()).build().jobs();
		boolean ended = jobs.endSubscription("order.shipped", "reserve-stock",
				new Audit("ada", "the shop ships nothing now"));
		assertThat(ended).isTrue();
	}

}
