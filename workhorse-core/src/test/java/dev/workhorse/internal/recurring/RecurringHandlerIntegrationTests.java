package dev.workhorse.internal.recurring;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

import dev.workhorse.CoreDatabase;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.worker.Nodes;
import dev.workhorse.internal.worker.poll.JobPromoter;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.JobFilter;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.recurring.Occurrence;
import dev.workhorse.recurring.Recurrence;
import dev.workhorse.recurring.RecurringJobs;
import dev.workhorse.runtime.Loops;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.StatementCounter;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Workers run recurring jobs in time, and their handlers see the occurrence.
 */
@Tag(Kind.EXHAUSTIVE)
class RecurringHandlerIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	@AutoClose
	private final Nodes nodes = new Nodes(database);

	@Test
	void manualNodeLocksNoScheduleUntilAnOperatorAsksForARun() {
		StatementCounter counter = StatementCounter.on(database.dataSource());
		Workhorse node = this.nodes.start(counter.dataSource(),
				(builder) -> builder.manual().handler(HandlerDefinition.of("tick", String.class, (text, job) -> null)));
		node.recurringJobs().put("hourly", "tick", "tock", Recurrence.every(Duration.ofHours(1)));
		database.clock().advance(Duration.ofHours(2));
		counter.reset();
		assertThat(node.runNext()).isEmpty();
		assertThat(counter.sql()).noneMatch((sql) -> sql.contains("for update of recurring_job"));
		node.recurringJobs().runNow("hourly", new Audit("ada", "check"));
		assertThat(node.runNext()).isPresent();
		assertThat(counter.sql()).anyMatch((sql) -> sql.contains("for update of recurring_job"));
		node.recurringJobs().remove("hourly");
	}

	@Test
	void occurrencesRunInTimeOnOneOfSeveralNodes() {
		database.clock().freezeAt(Instant.parse("2026-12-01T00:00:00.5Z"));
		List<Occurrence> ran = new CopyOnWriteArrayList<>();
		HandlerDefinition handler = HandlerDefinition.of("tick", String.class, (payload, job) -> {
			assertThat(payload).isEqualTo("tock");
			ran.add(job.occurrence());
			return null;
		});
		Workhorse node = this.nodes.start((builder) -> builder.handler(handler).pollInterval(Duration.ofSeconds(1)));
		Workhorse other = this.nodes.start((builder) -> builder.handler(handler).pollInterval(Duration.ofSeconds(1)));
		node.recurringJobs().put("every second", "tick", "tock", Recurrence.every(Duration.ofSeconds(1)));
		for (int second = 1; second <= 5; second++) {
			int runs = second;
			this.nodes.pass(Duration.ofSeconds(1));
			Polling.await("run " + runs).until(() -> ran.size() == runs && database.count("job_run") == 0);
			// A statement that began during this run still sees it as running. If that
			// statement then read the moved clock, it would skip the next run.
			Loops.of(node).step(RecurringDispatcher.class);
			Loops.of(other).step(RecurringDispatcher.class);
		}
		node.recurringJobs().remove("every second");
		for (int i = 1; i < ran.size(); i++) {
			assertThat(ran.get(i).previous()).isEqualTo(ran.get(i - 1).planned());
			assertThat(ran.get(i).planned()).isEqualTo(ran.get(i - 1).planned().plusSeconds(1));
		}
	}

	@Test
	void fixedDelayGoesOnAfterItsJobWasCancelledErasedOrPurged() {
		database.clock().freezeAt(Instant.parse("2026-12-02T00:00:00.5Z"));
		Audit audit = new Audit("ada", "test");
		Workhorse node = this.nodes
			.start((builder) -> builder.handler(HandlerDefinition.of("poll", String.class, (payload, job) -> null))
				.pollInterval(Duration.ofSeconds(1)));
		RecurringJobs schedules = node.recurringJobs();
		node.jobs().pause("default", audit);
		schedules.put("poll", "poll", "inbox", Recurrence.fixedDelay(Duration.ofSeconds(2)).tags("ada"));
		UUID last = awaitJobAfter(null, schedules);
		List<Consumer<UUID>> removals = List.of((job) -> node.jobs().cancel(job, audit),
				(job) -> node.jobs().erase(JobSearch.of(JobFilter.all().tagged("ada")), audit),
				(job) -> node.jobs().purge("default", audit));
		for (Consumer<UUID> removal : removals) {
			removal.accept(last);
			assertThat(database.count("job_run")).isZero();
			last = awaitJobAfter(last, schedules);
		}
		schedules.remove("poll");
		node.jobs().cancel(last, audit);
		node.jobs().resume("default");
	}

	@Test
	void scheduleDoesNotWaitForARarePoll() {
		database.clock().freezeAt(Instant.parse("2026-12-03T00:00:00.5Z"));
		Duration hour = Duration.ofHours(1);
		Workhorse node = this.nodes
			.start((builder) -> builder.handler(HandlerDefinition.of("rare", String.class, (payload, job) -> null))
				.lease(hour)
				.pollInterval(Duration.ofMinutes(1)));
		node.recurringJobs().put("rare", "rare", "", Recurrence.every(hour));
		Loops.of(node).loop(JobPromoter.class).stop(System.nanoTime() + hour.toNanos());
		Loops.of(node).fireSchedules();
		database.clock().advance(hour);
		this.nodes.advance(RecurringDispatcher.LEASE_RENEWAL_INTERVAL);
		Polling.await("an occurrence").until(() -> node.recurringJobs().find("rare").orElseThrow().lastJob() != null);
		node.recurringJobs().remove("rare");
		Loops.of(node).dispatch();
		Polling.await("it has ended").until(() -> database.count("job_run") == 0);
	}

	private UUID awaitJobAfter(UUID earlier, RecurringJobs schedules) {
		return Polling.await("the next job").until(() -> {
			this.nodes.pass(Duration.ofSeconds(1));
			return schedules.find("poll").orElseThrow().lastJob();
		}, (job) -> job != null && !job.id().equals(earlier)).id();
	}

}
