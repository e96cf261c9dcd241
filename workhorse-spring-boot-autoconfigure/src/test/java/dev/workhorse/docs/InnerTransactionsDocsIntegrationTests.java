package dev.workhorse.docs;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;

import dev.workhorse.Queue;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.TestDatabase;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.context.ApplicationEventPublisher;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.event.TransactionalEventListener;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Follows the advice of {@code docs/operating/scaling.md} to count a handler twice if it
 * reaches {@code REQUIRES_NEW}.
 */
@NullMarked
@Tag(Kind.DOCS)
class InnerTransactionsDocsIntegrationTests {

	private static final int HANDLERS = 2;

	@AutoClose
	private final TestDatabase database = TestJobStore.migratedDatabase();

	private final JdbcTemplate jdbc = new JdbcTemplate(this.database.dataSource());

	@ParameterizedTest
	@ValueSource(strings = { "book", "book-and-publish" })
	void handlersThatAreCountedOnceLoseAuditRows(String type) {
		assertThat(auditRows(type, HANDLERS, Duration.ofSeconds(2))).hasSizeLessThan(HANDLERS);
	}

	@ParameterizedTest
	@ValueSource(strings = { "book", "book-and-publish" })
	void handlersThatAreCountedTwiceWriteAllAuditRows(String type) {
		assertThat(auditRows(type, 2 * HANDLERS, Polling.TIMEOUT)).hasSize(HANDLERS);
	}

	private List<UUID> auditRows(String type, int connections, Duration timeout) {
		this.jdbc.execute("create table audit (job_id uuid)");
		TestJobStore.application(this.database)
			.withPropertyValues("spring.datasource.hikari.maximum-pool-size=" + connections,
					"spring.datasource.hikari.connection-timeout=" + timeout.toMillis())
			.withBean(Bookings.class)
			.withBean(AuditTrail.class)
			.run((context) -> {
				Queue queue = Workhorse.builder(this.database.dataSource()).build().queue();
				for (int i = 0; i < HANDLERS; i++) {
					queue.enqueue(type, i);
				}
				// Stopping the node then waits for the listeners, which run after the
				// commit.
				Polling.await("the jobs' end")
					.until(() -> this.jdbc.queryForList("select 1 from workhorse.job_run").isEmpty());
				assertThat(context.getBean(Bookings.class).allRunning.getCount()).isZero();
			});
		return this.jdbc.queryForList("select job_id from audit", UUID.class);
	}

	static class Bookings {

		private final CountDownLatch allRunning = new CountDownLatch(HANDLERS);

		private final AuditTrail audit;

		private final ApplicationEventPublisher events;

		Bookings(AuditTrail audit, ApplicationEventPublisher events) {
			this.audit = audit;
			this.events = events;
		}

		@JobHandler(value = "book", transactional = true, maxAttempts = 1)
		void book(JobContext job) throws InterruptedException {
			awaitOthers();
			this.audit.write(new Booked(job.jobId()));
		}

		@JobHandler(value = "book-and-publish", transactional = true, maxAttempts = 1)
		void bookAndPublish(JobContext job) throws InterruptedException {
			awaitOthers();
			this.events.publishEvent(new Booked(job.jobId()));
		}

		private void awaitOthers() throws InterruptedException {
			this.allRunning.countDown();
			this.allRunning.await();
		}

	}

	static class AuditTrail {

		private final JdbcTemplate jdbc;

		AuditTrail(JdbcTemplate jdbc) {
			this.jdbc = jdbc;
		}

		@TransactionalEventListener
		@Transactional(propagation = Propagation.REQUIRES_NEW)
		void write(Booked event) {
			this.jdbc.update("insert into audit values (?)", event.job());
		}

	}

	record Booked(UUID job) {
	}

}
