package dev.workhorse.internal.operations.query;

import java.time.Duration;
import java.util.List;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.Queue;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Jobs that wait for a handler because a name is misspelt.
 */
class UnhandledJobsIntegrationTests {

	private final CoreDatabase database = CoreDatabase.create();

	private final Queue queue = this.database.queue();

	private final Logger logger = (Logger) LoggerFactory.getLogger(UnhandledJobs.class);

	private final ListAppender<ILoggingEvent> appender = new ListAppender<>();

	private final Workhorse node = this.database.builder()
		.handler(HandlerDefinition.of("invoice.capture", Integer.class, (payload, job) -> null))
		.workOn("email", 1)
		.maintenanceInterval(Duration.ofMillis(20))
		.build();

	@BeforeEach
	void watchLog() {
		this.appender.start();
		this.logger.addAppender(this.appender);
	}

	@AfterEach
	void close() {
		this.node.stop(Duration.ZERO);
		this.logger.detachAppender(this.appender);
		this.database.close();
	}

	@Test
	void eachIsWarnedOfOnceWithTheNearestName() {
		this.node.start();
		Polling.await("the node is known").until(() -> !this.node.jobs().workers().isEmpty());
		this.queue.enqueue("invoice.captrue", 1);
		this.queue.enqueue("invoice.captrue", 2);
		this.queue.enqueue("invoice.capture", 1, EnqueueOptions.defaults().queue("emial"));
		awaitWarnings(2);
		assertThat(warnings()).containsExactlyInAnyOrder(
				"No live node handles job type 'invoice.captrue', which is due in queue 'default'; "
						+ "did you mean 'invoice.capture'?",
				"No live node that handles job type 'invoice.capture' works on queue 'emial', where it is due; "
						+ "did you mean 'email'?");
		// told after a later look, which has seen the others again
		this.queue.enqueue("report\n", 1);
		awaitWarnings(3);
		assertThat(warnings().get(2))
			.isEqualTo("No live node handles job type 'report\\n', which is due in queue 'default'; "
					+ "add a handler for it");
	}

	private void awaitWarnings(int count) {
		Polling.await(count + " warnings").until(() -> warnings().size() >= count);
	}

	private List<String> warnings() {
		return List.copyOf(this.appender.list)
			.stream()
			.filter((event) -> event.getLevel() == Level.WARN)
			.map(ILoggingEvent::getFormattedMessage)
			.toList();
	}

}
