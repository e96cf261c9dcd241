package dev.workhorse.internal.worker.poll;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.loop.NodeClock;
import dev.workhorse.internal.worker.Waits;
import dev.workhorse.operations.Issue;
import dev.workhorse.runtime.Loops;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Many jobs of one queue come due together. Each poll makes 1,000 of them ready.
 */
@Tag(Kind.COST)
class DueBacklogIntegrationTests {

	private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");

	private final CoreDatabase database = CoreDatabase.create();

	private final List<Workhorse> nodes = new ArrayList<>();

	private Loops loops;

	@BeforeEach
	void startNode() {
		this.database.clock().freezeAt(NOW);
		this.loops = start();
	}

	@AfterEach
	void stopNodes() {
		this.nodes.forEach(Waits::stop);
		this.database.close();
	}

	@ParameterizedTest
	@ValueSource(ints = { -600, -450, 0 })
	void jobOfAnotherQueueIsReadyAfterOnePollWhereverItIsDue(int due) {
		schedule(2_500, "flood", "-600");
		schedule(1, "other", String.valueOf(due));
		schedule(2_500, "flood", "-500 + n / 10.0");
		this.loops.poll();
		assertThat(ready("other")).isOne();
		assertThat(ready("flood")).isEqualTo(1_000);
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void queueWithAFewJobsAmidTheBacklogIsNoPartOfIt() {
		schedule(3_000, "flood", "-600 + n / 10.0");
		schedule(100, "other", "-600 + n * 5");
		this.loops.poll();
		assertThat(ready("other")).isEqualTo(100);
	}

	@Test
	void jobsThatAreNotDueOrWaitForAnotherStayAsTheyAre() {
		schedule(2_000, "flood", "-600");
		UUID later = enqueue(EnqueueOptions.defaults().queue("other"), 1);
		this.database.queue().enqueue("work", "x", EnqueueOptions.defaults().queue("behind").after(later));
		this.loops.poll();
		assertThat(ready("other") + ready("behind")).isZero();
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void jobsThatComeDueLaterAreReadyAfterTheNextPollOfAnyNode() {
		schedule(4_000, "flood", "-600");
		schedule(3, "other", "n");
		Loops second = start();
		for (Loops node : List.of(this.loops, second, this.loops)) {
			long before = ready("other");
			pass(1);
			node.poll();
			assertThat(ready("other")).isEqualTo(before + 1);
		}
	}

	@ParameterizedTest
	@ValueSource(ints = { -600, -300 })
	void backlogsTakeTurnsWithEachOtherAndWithTheRest(int secondDue) {
		// Jobs with one due time go by their place in the table, so leave no gaps in it.
		this.database.jdbc().execute("vacuum full workhorse.job_run");
		schedule(5_000, "flood", "-600");
		schedule(2_500, "second", String.valueOf(secondDue));
		schedule(1, "other", "-1");
		this.loops.poll();
		assertThat(ready("second")).isEqualTo(1_000);
		this.loops.poll();
		assertThat(ready("other")).isOne();
		this.loops.poll();
		assertThat(ready("second")).isEqualTo(2_000);
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void laterJobOfAQueueIsFoundOnceItsOwnBacklogIsReady() {
		schedule(2_000, "first", "-600");
		schedule(5_000, "flood", "-500");
		schedule(1, "first", "-400");
		for (int poll = 0; poll < 3; poll++) {
			this.loops.poll();
		}
		assertThat(ready("first")).isEqualTo(2_001);
	}

	@Test
	void onlyAHigherPriorityPassesTheBacklogOfItsQueue() {
		schedule(3_000, "flood", "-600");
		setAll("priority = 1");
		UUID urgent = enqueue(EnqueueOptions.defaults().queue("flood").priority(2), 1);
		enqueue(EnqueueOptions.defaults().queue("flood").priority(0), 1);
		pass(1);
		this.loops.poll();
		assertThat(ready("flood")).isEqualTo(1_001);
		assertThat(this.loops.claim("flood", 1)).containsExactly(urgent);
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void jobThatPassesTheBacklogWaitsForTheEarlierJobOfItsOrderedKey() {
		schedule(1_000, "ordered", "-600");
		setAll("type = 'unknown'");
		EnqueueOptions.Schedulable ofAcme = EnqueueOptions.defaults().queue("ordered").concurrencyKey("acme");
		UUID first = enqueue(ofAcme, 1);
		enqueue(ofAcme.priority(1), 2);
		pass(2);
		this.loops.poll();
		assertThat(ready("ordered")).isEqualTo(1_001);
		assertThat(this.loops.claim("ordered")).isEmpty();
		this.loops.poll();
		assertThat(this.loops.claim("ordered")).containsExactly(first);
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void jobThatWasLockedIsFoundWithinHalfAMinute() throws SQLException {
		schedule(3_000, "flood", "-600");
		schedule(1, "other", "-300");
		whileLocked("queue = 'other'", this.loops::poll);
		assertThat(ready("other")).isZero();
		pass(30);
		this.loops.poll();
		assertThat(ready("other")).isOne();
	}

	@Test
	void backlogsHaveStalledOnlyWhileNoNodeMakesThemReady() {
		schedule(4_000, "flood", "-600");
		schedule(3_000, "second", "-300 + n / 100.0");
		assertThat(stalled()).containsExactly("flood: 4000", "second: 3000");
		this.loops.poll();
		assertThat(stalled()).isEmpty();
		assertThat(this.database.jobs().statistics(Duration.ZERO).oldestReady()).containsKeys("flood", "second");
		pass(21);
		assertThat(stalled()).containsExactly("flood: 3000", "second: 2000");
		this.loops.poll();
		assertThat(stalled()).containsExactly("second: 2000");
		this.loops.poll();
		assertThat(stalled()).isEmpty();
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void lockedJobsHaveStalledBeforeAndBehindABacklog() throws SQLException {
		schedule(1, "flood", "-700");
		schedule(12_000, "flood", "-600");
		schedule(1, "other", "-300");
		whileLocked("run_at <> timestamptz '%s'".formatted(NOW.minusSeconds(600)), () -> {
			this.loops.poll();
			assertThat(stalled()).containsExactly("flood: 1", "other: 1");
		});
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void batchOfAnotherNodeHasStalledOnlyIfItStaysLocked() throws SQLException {
		schedule(6_000, "flood", "-600 + n / 100.0");
		this.loops.poll();
		pass(5);
		whileLocked("state = 'scheduled' order by run_at limit 1000", () -> {
			this.loops.poll();
			this.loops.poll();
			assertThat(stalled()).isEmpty();
			pass(5);
			this.loops.poll();
			assertThat(stalled()).containsExactly("flood: 1000");
		});
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void urgentBacklogDoesNotMakeTheRestOfItsQueueSeemStalled() {
		schedule(1_000, "flood", "-200");
		setAll("priority = 1");
		schedule(1_000, "flood", "-300");
		setAll("priority = priority + 1");
		schedule(1_001, "flood", "-500");
		schedule(3_000, "first", "-600");
		for (int poll = 0; poll < 3; poll++) {
			pass(5);
			this.loops.poll();
		}
		assertThat(ready("flood")).isEqualTo(3_000);
		assertThat(stalled()).isEmpty();
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void noteFromBeforeTheClockWasSetBackIsIgnoredAndReplaced() {
		schedule(3_000, "flood", "-600");
		this.loops.poll();
		this.database.clock().freezeAt(NOW.minusSeconds(60));
		assertThat(stalled()).containsExactly("flood: 2000");
		this.loops.poll();
		assertThat(stalled()).isEmpty();
	}

	private Loops start() {
		Workhorse node = this.database.builder()
			.manual()
			.workOn("flood", 1)
			.workOn("ordered", 1)
			.ordered("ordered")
			.handler(HandlerDefinition.of("work", String.class, (payload, job) -> null))
			.build();
		node.start();
		this.nodes.add(node);
		return Loops.of(node);
	}

	/**
	 * Store scheduled jobs.
	 * @param dueOfN the seconds from the test's start until job {@code n} is due
	 */
	private void schedule(int count, String queue, String dueOfN) {
		this.database.jdbc()
			.update("""
					with job as (
					  insert into workhorse.job (id, queue, type, payload, priority, options, created_at)
					  select gen_random_uuid(), ?, 'work', to_jsonb(n), 0, '{"maxAttempts": "5"}', timestamptz '2029-01-01'
					  from generate_series(1, ?) as n
					  returning id, queue, cast(payload as integer) as n
					)
					insert into workhorse.job_run (job_id, queue, type, priority, run_at, state)
					select id, queue, 'work', 0, timestamptz '%s' + (%s) * interval '1 second', 'scheduled' from job"""
				.formatted(NOW, dueOfN), queue, count);
	}

	private UUID enqueue(EnqueueOptions.Schedulable options, int delaySeconds) {
		return this.database.queue().enqueue("work", "x", options.delay(Duration.ofSeconds(delaySeconds)));
	}

	private void pass(int seconds) {
		this.database.clock().advance(Duration.ofSeconds(seconds));
		NodeClock.advance(Duration.ofSeconds(seconds));
	}

	private void whileLocked(String condition, Runnable work) throws SQLException {
		try (Connection other = this.database.database().newConnection(); Statement lock = other.createStatement()) {
			other.setAutoCommit(false);
			lock.execute("select from workhorse.job_run where %s for update".formatted(condition));
			work.run();
			other.rollback();
		}
	}

	private void setAll(String assignment) {
		execute("update workhorse.job set %1$s; update workhorse.job_run set %1$s".formatted(assignment));
	}

	private void execute(String sql) {
		this.database.jdbc().execute(sql);
	}

	private long ready(String queue) {
		return this.database.jdbc()
			.queryForObject("select count(*) from workhorse.job_run where state = 'ready' and queue = ?", Long.class,
					queue);
	}

	private List<String> stalled() {
		List<Issue> issues = this.database.jobs().issues().items();
		return issues.stream()
			.filter((issue) -> issue.kind().equals("stalled"))
			.map((issue) -> issue.queue() + ": " + issue.jobs())
			.sorted()
			.toList();
	}

}
