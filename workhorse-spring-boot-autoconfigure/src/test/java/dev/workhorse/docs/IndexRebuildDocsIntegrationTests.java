package dev.workhorse.docs;

import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.Queue;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.internal.loop.NodeClock;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.setup.SetupWarnings;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.JobFilter;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.Jobs;
import dev.workhorse.recurring.RecurringJobs;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.DatabaseClock;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

/**
 * The warning of an oversized index, and the recurring job that it leads to.
 */
@Tag(Kind.COST)
class IndexRebuildDocsIntegrationTests {

	@AutoClose
	private final TestDatabase database = TestJobStore.migratedDatabase();

	private final JdbcTemplate jdbc = new JdbcTemplate(this.database.dataSource());

	private final ApplicationContextRunner application = TestJobStore.application(this.database)
		.withBean(IndexRebuild.class)
		.withPropertyValues("workhorse.retention.interval=1s");

	@BeforeEach
	void keepTheScheduleFromBecomingDue() {
		DatabaseClock.install(this.database.dataSource()).freezeAt(Instant.now());
	}

	@Test
	void runningNodeWarnsOnceTheRowsOfLargeIndexesAreGoneAndUntilTheRebuild() {
		this.jdbc.execute(
				"""
						insert into workhorse.job (id, queue, type, payload, priority, options, created_at, tags)
						select gen_random_uuid(), 'default', 'old', '1', 0, '{}', now(),
						  array(select lpad(cast(n * 15 + i as text), 100, '0') from generate_series(1, 15) as i)
						from generate_series(1, 25000) as n;
						insert into workhorse.event (id, name, payload, emitted_at, dispatched_at)
						select gen_random_uuid(), 'old', (select jsonb_agg(n * 100 + i) from generate_series(1, 100) as i), now(), now()
						from generate_series(1, 20000) as n""");
		this.jdbc.execute("vacuum analyze workhorse.job, workhorse.event");
		this.application.run((context) -> {
			assertThat(warnings(context)).isEmpty();
			this.jdbc.execute("delete from workhorse.job; delete from workhorse.event");
			// Vacuum shortens a table only if none of the node's statements is in its
			// way.
			Polling.await("empty tables").until(() -> {
				this.jdbc.execute("vacuum workhorse.job, workhorse.event");
				return size("job") + size("event") == 0;
			});
			assertThat(List.of(size("job_tags_idx"), size("event_payload_idx"))).allMatch((bytes) -> bytes > 64 << 20);
			NodeClock.advance(Duration.ofHours(1));
			Polling.await("the warnings").until(() -> warnings(context), (found) -> found.size() == 2);
			rebuild(context);
			Polling.await("the end of the warnings").until(() -> warnings(context), List::isEmpty);
			assertThat(size("job_tags_idx") + size("event_payload_idx")).isLessThan(100_000);
		});
	}

	// A writer stops the rebuild before it swaps the indexes, and a reader afterwards.
	@ParameterizedTest
	@CsvSource({ "row exclusive, job_tags_idx_ccnew", "access share, job_tags_idx_ccold" })
	void jobsGoOnDuringARebuildAndTheNextRunCleansUpAfterAnInterruptedOne(String lock, String leftover)
			throws Exception {
		try (Connection other = this.database.newConnection(); Statement statement = other.createStatement()) {
			statement.execute("begin; lock workhorse.job in %s mode".formatted(lock));
			IndexRebuild recipe = new IndexRebuild(this.database.dataSource(), "", "");
			CompletableFuture<Void> first = CompletableFuture
				.runAsync(() -> assertThatNoException().isThrownBy(recipe::rebuild));
			Polling.await("the copy").until(this::invalidIndexes, List.of(leftover)::equals);
			TestJobStore.application(this.database).withBean(Mails.class).run((context) -> {
				UUID mail = context.getBean(Queue.class).enqueue("mail", "ada", EnqueueOptions.defaults().tags("a"));
				TestJobStore.awaitState(context, mail, JobState.SUCCEEDED);
			});
			this.jdbc.execute(
					"""
							select pg_cancel_backend(pid) from pg_stat_progress_create_index where datname = current_database()""");
			Polling.await("the interruption").until(first::isCompletedExceptionally);
		}
		assertThat(invalidIndexes()).containsExactly(leftover);
		this.application.run(IndexRebuildDocsIntegrationTests::rebuild);
		assertThat(invalidIndexes()).isEmpty();
	}

	private static void rebuild(BeanFactory context) {
		context.getBean(RecurringJobs.class).runNow("indexes.rebuild", new Audit("ada", "too large"));
		JobFilter done = JobFilter.all().ofType("indexes.rebuild").in(JobState.SUCCEEDED);
		Polling.await("the rebuild").until(() -> !context.getBean(Jobs.class).list(done, null, 1).items().isEmpty());
	}

	private long size(String relation) {
		return this.jdbc.queryForObject("select pg_relation_size(to_regclass(?))", Long.class, "workhorse." + relation);
	}

	private List<String> invalidIndexes() {
		return this.jdbc.queryForList(
				"select relname from pg_class join pg_index on indexrelid = oid where not indisvalid", String.class);
	}

	private static List<SetupWarnings.Entry> warnings(BeanFactory context) {
		return Internals.of(context.getBean(Workhorse.class))
			.nodeSetups()
			.list()
			.stream()
			.flatMap((node) -> node.warnings().stream())
			.filter((warning) -> warning.name().equals("oversized-index"))
			.toList();
	}

	static class Mails {

		@JobHandler("mail")
		void send(String to) {
		}

	}

}
