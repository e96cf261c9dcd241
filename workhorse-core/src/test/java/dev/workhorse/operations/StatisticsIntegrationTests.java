package dev.workhorse.operations;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import dev.workhorse.CoreDatabase;
import dev.workhorse.Debounce;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.Queue;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.PermanentFailureException;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.view.DeadLetterCount;
import dev.workhorse.internal.view.JobStatistics;
import dev.workhorse.internal.view.OperatorJobs;
import dev.workhorse.internal.view.UnhandledType;
import dev.workhorse.runtime.Loops;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.DatabaseClock;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.Race;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

class StatisticsIntegrationTests {

	private static final Duration MINUTE = Duration.ofMinutes(1);

	private static final Audit AUDIT = new Audit("test", "test");

	@AutoClose
	private final CoreDatabase database = CoreDatabase.unused();

	private final Queue queue = this.database.queue();

	private final OperatorJobs jobs = this.database.jobs();

	@Test
	void countJobsKeysAndWhatWaitsLongest() {
		DatabaseClock clock = this.database.clock();
		Instant before = clock.now();
		this.queue.enqueue("a", 1, EnqueueOptions.defaults().queue("mail").priority(1));
		Instant between = clock.now();
		clock.advance(Duration.ofSeconds(30));
		this.queue.enqueue("a", 1, EnqueueOptions.defaults().queue("mail").priority(9));
		this.queue.enqueue("b", 1, EnqueueOptions.defaults().runAt(Instant.parse("2099-01-01T00:00:00Z")));
		this.queue.enqueue("b", 1, EnqueueOptions.idempotencyKey("one key"));
		this.queue.enqueue("b", 1, EnqueueOptions.debounce(Debounce.reset("another key", MINUTE)));
		JobStatistics statistics = this.jobs.statistics(MINUTE);
		assertThat(statistics.jobs()).containsExactly(new QueueCount("default", JobState.READY, 1),
				new QueueCount("default", JobState.SCHEDULED, 2), new QueueCount("mail", JobState.READY, 2));
		assertThat(this.jobs.countLive()).isEqualTo(statistics.jobs());
		assertThat(statistics.keys()).isEqualTo(Map.of("idempotency", 1L, "debounce", 1L));
		assertThat(statistics.unhandled()).containsExactly(new UnhandledType("default", "b", 1),
				new UnhandledType("mail", "a", 2));
		assertThat(statistics.oldestReady()).containsOnlyKeys("default", "mail");
		assertThat(statistics.oldestReady().get("mail")).isBetween(before, between);
		assertThat(statistics.oldestReady().get("default")).isAfter(before.plusSeconds(25));
		assertThat(statistics.takenAt()).isAfter(before.plusSeconds(25));
	}

	@Test
	void countDeadLettersUntilTheyAreRedrivenAndLivingNodes() {
		assertThat(this.jobs.statistics(MINUTE).nodes()).isZero();
		Workhorse node = this.database.builder()
			.handler(HandlerDefinition.of("fails", Integer.class, (payload, job) -> {
				throw new PermanentFailureException("fails");
			}))
			.build();
		node.start();
		try {
			UUID first = node.queue().enqueue("fails", 1);
			node.queue().enqueue("fails", 2);
			Polling.await("both failed").until(() -> this.jobs.countFinished().getOrDefault(JobState.FAILED, 0L) == 2);
			assertThat(this.jobs.statistics(Duration.ZERO).deadLetters())
				.containsExactly(new DeadLetterCount("default", "fails", 2));
			Loops.of(node).heartbeat();
			assertThat(this.jobs.statistics(Duration.ZERO).nodes()).isOne();
			assertThat(Internals.of(node).workerStatus().freeSlots()).containsOnlyKeys("default");
			this.jobs.pause("default", AUDIT);
			this.jobs.redrive(first, "again", AUDIT);
			assertThat(this.jobs.statistics(Duration.ZERO).deadLetters())
				.containsExactly(new DeadLetterCount("default", "fails", 1));
		}
		finally {
			node.stop(Duration.ZERO);
		}
	}

	@Test
	@Tag(Kind.COST)
	void manyKeysAreEstimated() {
		this.queue.enqueue("b", 1, EnqueueOptions.debounce(Debounce.reset("another key", MINUTE)));
		this.database.jdbc().update("""
				insert into workhorse.job (id, queue, type, payload, priority, options, created_at, key_hash, key_mode,
				  key_expires_at)
				select gen_random_uuid(), 'default', 'a', '{}', 0, '{}', now(), sha256(n::text::bytea), 'idempotency',
				  case when n % 10 > 0 then now() + interval '1 day' else now() - interval '1 day' end
				from generate_series(1, 200000) as n
				""");
		Map<String, Long> keys = this.jobs.statistics(MINUTE).keys();
		this.database.jdbc().update("delete from workhorse.job where type = 'a'");
		assertThat(keys.get("idempotency")).isCloseTo(180_000, withinPercentage(10));
		assertThat(keys.get("debounce")).isOne();
	}

	@Test
	void areTakenOnceForAllNodesUntilTheyAreTooOld() {
		OperatorJobs other = this.database.jobs();
		JobStatistics taken = this.jobs.statistics(MINUTE);
		this.queue.enqueue("a", 1);
		assertThat(other.statistics(MINUTE)).isEqualTo(taken);
		this.database.clock().advance(MINUTE.plusSeconds(1));
		JobStatistics later = other.statistics(MINUTE);
		assertThat(later.jobs()).containsExactly(new QueueCount("default", JobState.READY, 1));
		assertThat(this.jobs.statistics(MINUTE)).isEqualTo(later);
	}

	@Test
	void nodesThatAskTogetherTakeThemOnce() throws Exception {
		List<JobStatistics> answers = Race.of(8).run(() -> this.jobs.statistics(MINUTE)).values();
		assertThat(answers).filteredOn((answer) -> !answer.takenAt().equals(Instant.EPOCH))
			.extracting(JobStatistics::takenAt)
			.isNotEmpty()
			.containsOnly(this.jobs.statistics(MINUTE).takenAt());
	}

}
