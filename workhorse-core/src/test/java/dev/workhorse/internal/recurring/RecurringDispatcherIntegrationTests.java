package dev.workhorse.internal.recurring;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;

import dev.workhorse.CoreDatabase;
import dev.workhorse.observation.WorkhorseListener;
import dev.workhorse.observation.WorkhorseListener.OccurrenceDecided;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.NotADeadLetterException;
import dev.workhorse.recurring.Occurrence;
import dev.workhorse.recurring.Recurrence;
import dev.workhorse.testsupport.DatabaseClock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * One job for each occurrence, whatever nodes, deployments and people do.
 */
class RecurringDispatcherIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	private static final DatabaseClock clock = database.clock();

	private static final Recurrence AT_TWO = Recurrence.cron("0 0 2 * * *");

	private static final Recurrence HOURLY = Recurrence.cron("@hourly");

	private final Dispatchers dispatchers = new Dispatchers(database);

	private static Instant at(String time) {
		return Instant.parse("2026-12-" + time + ":00Z");
	}

	/** A node whose clock is wrong makes no difference: only the database's is read. */
	@ParameterizedTest
	@ValueSource(ints = { 1, 2, 10 })
	void eachOccurrenceIsOneJobHoweverManyNodesThereAre(int nodes) throws InterruptedException {
		String name = "shared by " + nodes;
		clock.freezeAt(at("01T00:30"));
		List<RecurringDispatcher> all = IntStream.range(0, nodes)
			.mapToObj((i) -> this.dispatchers.start(Map.of(name, HOURLY)))
			.toList();
		List<Instant> expected = new ArrayList<>();
		for (int hour = 1; hour <= 10; hour++) {
			Instant time = at("01T00:00").plus(Duration.ofHours(hour));
			clock.freezeAt(time);
			expected.add(time);
			List<Thread> threads = all.stream().map((node) -> new Thread(node::round)).toList();
			threads.forEach(Thread::start);
			for (Thread thread : threads) {
				thread.join();
			}
			assertThat(this.dispatchers.planned(name)).isEqualTo(expected);
			this.dispatchers.end(this.dispatchers.last(name), "succeeded");
		}
		assertThat(this.dispatchers.occurrences(name)).noneMatch(Occurrence::isLate)
			.extracting(Occurrence::previous)
			.containsExactlyElementsOf(withFirst(null, expected.subList(0, 9)));
	}

	private static <T> List<T> withFirst(T first, List<T> others) {
		List<T> all = new ArrayList<>();
		all.add(first);
		all.addAll(others);
		return all;
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void deploymentMissesNothingThatIsToBeCaughtUpWith(boolean catchUp) {
		String name = "deployed " + catchUp;
		Map<String, Recurrence> declared = Map.of(name, AT_TWO.catchUp(catchUp));
		clock.freezeAt(at("01T01:59"));
		this.dispatchers.start(declared).round();
		clock.freezeAt(at("01T02:02"));
		this.dispatchers.start(declared).round();
		clock.freezeAt(at("02T02:00"));
		this.dispatchers.start(declared).round();
		assertThat(this.dispatchers.occurrences(name)).containsExactlyElementsOf((catchUp)
				? List.of(new Occurrence(name, at("01T02:00"), null, true),
						new Occurrence(name, at("02T02:00"), null, false))
				: List.of(new Occurrence(name, at("02T02:00"), null, false)));
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void outageOfAWeekBecomesOneJob(boolean catchUp) {
		String name = "away " + catchUp;
		Map<String, Recurrence> declared = Map.of(name, Recurrence.every(Duration.ofSeconds(7)).catchUp(catchUp),
				name + " hourly", HOURLY.catchUp(catchUp));
		clock.freezeAt(at("01T00:59"));
		this.dispatchers.start(declared).round();
		clock.freezeAt(at("01T01:00"));
		this.dispatchers.start(declared).round();
		this.dispatchers.end(this.dispatchers.last(name), "succeeded");
		this.dispatchers.end(this.dispatchers.last(name + " hourly"), "succeeded");
		Instant before = this.dispatchers.planned(name).get(0);
		clock.freezeAt(at("08T01:30"));
		RecurringDispatcher back = this.dispatchers.start(declared);
		back.round();
		back.round();
		Instant latest = Instant.ofEpochSecond(at("08T01:30").getEpochSecond() / 7 * 7);
		assertThat(this.dispatchers.occurrences(name)).hasSize(2)
			.last()
			.isEqualTo(new Occurrence(name, latest, before, catchUp));
		if (catchUp) {
			assertThat(this.dispatchers.occurrences(name + " hourly")).hasSize(2)
				.last()
				.isEqualTo(new Occurrence(name + " hourly", at("08T01:00"), at("01T01:00"), true));
		}
		else {
			assertThat(this.dispatchers.planned(name + " hourly")).containsExactly(at("01T01:00"));
		}
	}

	@Test
	void rollingDeploymentFollowsTheNewestDeclarationAndGoesBackWithIt() {
		clock.freezeAt(at("01T00:00"));
		RecurringDispatcher old = this.dispatchers.start(Map.of("rolled", AT_TWO));
		clock.advance(Duration.ofMinutes(1));
		RecurringDispatcher young = this.dispatchers.start(Map.of("rolled", Recurrence.cron("0 0 3 * * *")));
		clock.advance(Duration.ofMinutes(1));
		old.storeDeclarations(false);
		clock.freezeAt(at("01T02:00"));
		young.storeDeclarations(false);
		old.storeDeclarations(false);
		old.round();
		assertThat(this.dispatchers.planned("rolled")).isEmpty();
		clock.freezeAt(at("01T03:00"));
		old.round();
		assertThat(this.dispatchers.planned("rolled")).containsExactly(at("01T03:00"));
		this.dispatchers.end(this.dispatchers.last("rolled"), "succeeded");
		// the new one is taken back
		clock.advance(Duration.ofMinutes(3));
		old.storeDeclarations(false);
		clock.freezeAt(at("02T02:00"));
		old.round();
		assertThat(this.dispatchers.planned("rolled")).containsExactly(at("01T03:00"), at("02T02:00"));
	}

	@Test
	void removedAnnotationDoesNotFireAndComesBackWhereItWas() {
		clock.freezeAt(at("01T01:00"));
		this.dispatchers.start(Map.of("removed", AT_TWO, "other", AT_TWO));
		clock.freezeAt(at("03T02:00"));
		this.dispatchers.start(Map.of("other", AT_TWO)).round();
		assertThat(this.dispatchers.planned("removed")).isEmpty();
		clock.freezeAt(at("05T12:00"));
		this.dispatchers.start(Map.of("removed", AT_TWO, "other", AT_TWO)).round();
		assertThat(this.dispatchers.planned("removed")).containsExactly(at("05T02:00"));
	}

	@Test
	void pauseOutlivesADeployment() {
		clock.freezeAt(at("01T01:00"));
		this.dispatchers.start(Map.of("paused", AT_TWO));
		assertThat(this.dispatchers.api().pause("paused", new Audit("ada", "inventory"))).isTrue();
		clock.freezeAt(at("03T12:00"));
		RecurringDispatcher node = this.dispatchers.start(Map.of("paused", Recurrence.cron("0 0 4 * * *")));
		node.round();
		assertThat(this.dispatchers.planned("paused")).isEmpty();
		assertThat(this.dispatchers.api().resume("paused")).isTrue();
		node.round();
		clock.freezeAt(at("04T04:00"));
		node.round();
		assertThat(this.dispatchers.planned("paused")).containsExactly(at("04T04:00"));
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void jobThatRunsLongerThanItsIntervalIsAloneUnlessItMayOverlap(boolean overlap) {
		String name = "long " + overlap;
		List<String> outcomes = new ArrayList<>();
		clock.freezeAt(at("01T00:30"));
		RecurringDispatcher node = this.dispatchers.start(Map.of(name, HOURLY.overlap(overlap)),
				new WorkhorseListener() {
					@Override
					public void onOccurrence(OccurrenceDecided decided) {
						if (decided.name().equals(name)) {
							outcomes.add(decided.outcome().label());
						}
					}
				});
		clock.freezeAt(at("01T01:00"));
		node.round();
		UUID first = this.dispatchers.last(name);
		this.dispatchers.begin(first);
		clock.freezeAt(at("01T02:00"));
		node.round();
		clock.freezeAt(at("01T03:00"));
		node.round();
		this.dispatchers.end(first, "succeeded");
		clock.freezeAt(at("01T04:00"));
		node.round();
		if (overlap) {
			assertThat(this.dispatchers.planned(name)).containsExactly(at("01T01:00"), at("01T02:00"), at("01T03:00"),
					at("01T04:00"));
			assertThat(outcomes).containsExactly("started", "started", "started", "started");
		}
		else {
			assertThat(this.dispatchers.occurrences(name)).containsExactly(
					new Occurrence(name, at("01T01:00"), null, false),
					new Occurrence(name, at("01T04:00"), at("01T01:00"), false));
			assertThat(outcomes).containsExactly("started", "skipped", "skipped", "started");
			assertThat(this.dispatchers.api().find(name).orElseThrow()).satisfies((job) -> {
				assertThat(job.skipped()).isEqualTo(2);
				assertThat(job.skippedAt()).isEqualTo(at("01T03:00"));
			});
		}
	}

	@Test
	void workflowThatWasWokenIsNotSupersededByTheNextOccurrence() {
		clock.freezeAt(at("01T00:30"));
		RecurringDispatcher node = this.dispatchers.start(Map.of("woken", HOURLY));
		clock.freezeAt(at("01T01:00"));
		node.round();
		UUID first = this.dispatchers.last("woken");
		this.dispatchers.begin(first);
		this.dispatchers.suspendAndWake(first);
		clock.freezeAt(at("01T02:00"));
		node.round();
		assertThat(database.jobs().find(first).orElseThrow().state()).isEqualTo(JobState.READY);
		assertThat(this.dispatchers.api().find("woken").orElseThrow().skipped()).isOne();
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void retryIsSupersededByTheNextOccurrenceUnlessTheyMayOverlap(boolean overlap) {
		String name = "failing " + overlap;
		clock.freezeAt(at("01T00:30"));
		RecurringDispatcher node = this.dispatchers.start(Map.of(name, HOURLY.overlap(overlap)));
		for (int hour = 1; hour <= 3; hour++) {
			clock.freezeAt(at("01T00:00").plus(Duration.ofHours(hour)));
			node.round();
			this.dispatchers.begin(this.dispatchers.last(name));
			this.dispatchers.awaitRetry(this.dispatchers.last(name), Duration.ofHours(5));
		}
		// the superseding run makes up for the superseded one
		assertThat(this.dispatchers.occurrences(name)).last()
			.isEqualTo(new Occurrence(name, at("01T03:00"), (overlap) ? at("01T02:00") : null, false));
		assertThat(database.jdbc()
			.queryForList(
					"select coalesce(job_outcome.state, 'live') from workhorse.job left join workhorse.job_outcome"
							+ " on job_id = id where occurrence ->> 'name' = ? order by id",
					String.class, name))
			.containsExactlyElementsOf(
					(overlap) ? List.of("live", "live", "live") : List.of("superseded", "superseded", "live"));
		UUID first = database.jdbc()
			.queryForObject("select id from workhorse.job where occurrence ->> 'name' = ? order by id limit 1",
					UUID.class, name);
		assertThatExceptionOfType(NotADeadLetterException.class)
			.isThrownBy(() -> database.jobs().redrive(first, name, new Audit("ada", "outage")));
	}

}
