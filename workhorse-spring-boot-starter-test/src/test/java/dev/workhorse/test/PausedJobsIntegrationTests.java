package dev.workhorse.test;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.UUID;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.Queue;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.Jobs;
import dev.workhorse.operations.PartPauses;
import dev.workhorse.operations.QueuePart;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * The tester obeys the pauses of job types and concurrency keys, as a worker does.
 */
@SpringBootTest(classes = Shop.class)
class PausedJobsIntegrationTests {

	private static final Audit ADA = new Audit("ada", "incident");

	private static final QueuePart NOTES = QueuePart.ofType("default", "note.add");

	private static final QueuePart ACME = QueuePart.ofKey("default", "acme");

	@Autowired
	private JobTester jobs;

	@Autowired
	private Queue queue;

	@Autowired
	private Jobs operations;

	@Autowired
	private JdbcTemplate jdbc;

	@Test
	void pausedJobsRunOnlyAfterTheResume() {
		pauseRunAndResume();
	}

	@Test
	@Transactional
	void pausesWorkInATestThatIsRolledBack() {
		pauseRunAndResume();
		pauses().pause(ACME, this.jobs.now().plus(Duration.ofHours(1)), ADA);
		UUID job = add("later", "acme");
		assertThatIllegalStateException().isThrownBy(() -> this.jobs.run(job)).withMessageContaining("is paused");
		assertThat(this.jobs.advance(Duration.ofHours(1))).isOne();
	}

	private void pauseRunAndResume() {
		pauses().pause(ACME, ADA);
		add("first", "acme");
		add("second", "acme");
		add("other", "bob");
		assertThat(this.jobs.runDue()).isOne();
		assertThat(this.jobs.advance(Duration.ofDays(1))).isZero();
		pauses().resume(ACME, ADA);
		assertThat(this.jobs.runDue()).isEqualTo(2);
		assertThat(this.jdbc.queryForList("select text from note", String.class)).containsExactlyInAnyOrder("other",
				"first", "second");
	}

	@Test
	void advanceStopsAtTheEndOfAPause() {
		Instant end = this.jobs.now().plus(Duration.ofHours(1));
		pauses().pause(NOTES, end, ADA);
		UUID job = add("late", "acme");
		assertThat(this.jobs.advance(Duration.ofDays(1))).isOne();
		assertThat(this.operations.find(job).orElseThrow().startedAt()).isEqualTo(end);
	}

	@Test
	void runNamesThePauseThatHoldsAJobButNotItsKey() {
		UUID job = add("held", "acme");
		pauses().pause(QueuePart.ofKey("default", "bob"), new Audit("eve", "another key"));
		pauses().pause(QueuePart.ofType("other", "note.add"), new Audit("eve", "another queue"));
		pauses().pause(NOTES, ADA);
		assertThatIllegalStateException().isThrownBy(() -> this.jobs.run(job))
			.withMessage("Job %s cannot run: type 'note.add' in queue 'default' is paused by ada (incident); "
					+ "resume it with partPauses().resume(part, audit)", job);
		pauses().resume(NOTES, ADA);
		pauses().pause(ACME, this.jobs.now().plus(Duration.ofHours(1)), ADA);
		assertThatIllegalStateException().isThrownBy(() -> this.jobs.run(job))
			.withMessageContaining("one concurrency key in queue 'default' is paused by ada (incident); call advance")
			.withMessageNotContaining("acme");
		pauses().resume(ACME, ADA);
		this.jobs.run(job);
		assertThat(this.operations.find(job).orElseThrow().finishedAt()).isNotNull();
	}

	@Test
	void jobBehindALargeBacklogRunsRightAfterTheResume() {
		pauses().pause(NOTES, ADA);
		for (int i = 0; i < 3; i++) {
			this.queue
				.enqueueAll(Collections.nCopies(800, new EnqueueRequest("note.add", "x", EnqueueOptions.withoutKey())));
		}
		UUID last = this.queue.enqueue("note.add", "last");
		assertThat(this.jobs.runDue()).isZero();
		pauses().resume(NOTES, ADA);
		this.jobs.run(last);
		assertThat(this.jdbc.queryForList("select text from note", String.class)).containsExactly("last");
	}

	@RepeatedTest(2)
	void pausesOfEarlierTestsAreGone() {
		assertThat(pauses().list()).isEmpty();
		pauses().pause(NOTES, ADA);
	}

	private PartPauses pauses() {
		return this.operations.partPauses();
	}

	private UUID add(String text, String key) {
		return this.queue.enqueue("note.add", text, EnqueueOptions.withoutKey().concurrencyKey(key));
	}

}
