package dev.workhorse.internal.wakeup;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.postgresql.PGConnection;
import org.postgresql.PGNotification;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A node notifies the others only of the jobs that it cannot start at once.
 */
class LocalDispatchIntegrationTests {

	private static final int SLOTS = 3;

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	private final String queue = database.unique("offers");

	private final AtomicInteger started = new AtomicInteger();

	private final Semaphore mayEnd = new Semaphore(0);

	private Workhorse node;

	private Connection otherNode;

	@BeforeEach
	void startWithOneRunningJob() throws SQLException {
		this.otherNode = database.database().newConnection();
		try (Statement statement = this.otherNode.createStatement()) {
			statement.execute("listen workhorse");
		}
		this.node = database.builder()
			.workOn(this.queue, SLOTS)
			.handler(HandlerDefinition.of("work", Integer.class, (payload, context) -> {
				this.started.incrementAndGet();
				this.mayEnd.acquire();
				return null;
			}))
			.build();
		this.node.start();
		enqueue("work", 1);
		Polling.await("the first job").until(() -> this.started.get() == 1);
		hintedQueues();
	}

	@AfterEach
	void stop() throws SQLException {
		this.mayEnd.release(100);
		this.node.stop(Duration.ofSeconds(10));
		this.otherNode.close();
	}

	@Test
	void jobThatStartsHereIsNotAnnounced() {
		enqueue("work", 1);
		Polling.await("the job").until(() -> this.started.get() == 2);
		assertThat(hintedQueues()).doesNotContain(this.queue);
	}

	@Test
	void jobOfAnotherTypeIsAnnounced() {
		enqueue("other", 1);
		assertThat(hintedQueues()).contains(this.queue);
	}

	@Test
	void locallyDispatchedJobsThatFindNoSlotAreAnnounced() {
		// They lack a hint of their own, and take the slots that the next job counts on.
		Workhorse silent = database.builder().manual().build();
		silent.queue().enqueueAll(requests("work", SLOTS));
		enqueue("work", 1);
		Polling.await("the hint").until(() -> hintedQueues().contains(this.queue));
	}

	private void enqueue(String type, int jobs) {
		this.node.queue().enqueueAll(requests(type, jobs));
	}

	private List<EnqueueRequest> requests(String type, int jobs) {
		return Collections.nCopies(jobs, new EnqueueRequest(type, 1, EnqueueOptions.defaults().queue(this.queue)));
	}

	/** Hints arrive in order, so two markers in a row follow all earlier ones. */
	private List<String> hintedQueues() {
		List<String> queues = new ArrayList<>();
		for (String marker : List.of(database.unique("first"), database.unique("second"))) {
			this.node.queue().enqueue("marker", 1, EnqueueOptions.defaults().queue(marker));
			Polling.await("the marker").until(() -> {
				for (PGNotification each : this.otherNode.unwrap(PGConnection.class).getNotifications(10)) {
					queues.add(Objects.requireNonNull(Hint.parse(each.getParameter())).queue());
				}
				return queues.contains(marker);
			});
		}
		return queues;
	}

}
