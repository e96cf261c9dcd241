package dev.workhorse.internal.link;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.UUID;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.operations.JobState;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The commit that stores a success also lets the next job of a chain, or the parent, go
 * on. In every other case, it leaves that job to the loops.
 */
@Tag(Kind.EXHAUSTIVE)
class NextJobIntegrationTests extends AbstractLinkTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(START);

	NextJobIntegrationTests() {
		super(database);
	}

	@Test
	void successReleasesItsOnlyDependent() {
		UUID next = enqueue("next", NOW.after(enqueue("first", NOW)));
		runOne();
		assertThat(storedState(next)).isEqualTo("ready");
		assertThat(database.count("job_waiter where released and checked = 1 and watched_id is null")).isOne();
	}

	@Test
	void releasedDependentKeepsItsDueTime() {
		UUID next = enqueue("next", LATER.after(enqueue("first", NOW)));
		runOne();
		assertThat(storedState(next)).isEqualTo("scheduled");
		runLater();
		assertThat(this.ran).containsExactly("first", "next");
	}

	@ParameterizedTest
	@ValueSource(strings = { "key", "deadline", "sibling", "earlier prerequisite" })
	void dependentWithMoreToDecideIsLeftToTheCheck(String reason) {
		UUID earlier = enqueue("earlier", LATER);
		UUID first = enqueue("first", NOW);
		EnqueueOptions options = switch (reason) {
			case "key" -> NOW.after(first).concurrencyKey("k");
			case "deadline" -> NOW.after(first).deadline(START.plus(Duration.ofDays(1)));
			case "earlier prerequisite" -> NOW.after(earlier, first);
			default -> NOW.after(first);
		};
		UUID next = enqueue("next", options);
		if (reason.equals("sibling")) {
			enqueue("sibling", options);
		}
		runOne();
		assertThat(storedState(next)).isEqualTo("waiting");
		runLater();
		assertThat(state(next)).isEqualTo(JobState.SUCCEEDED);
	}

	@ParameterizedTest
	@ValueSource(strings = { "job_waiter where job_id", "job where id", "job_run where job_id" })
	void lockedDependentIsReleasedLater(String row) throws SQLException {
		UUID first = enqueue("first", LATER);
		UUID next = enqueue("next", NOW.after(first));
		runDue();
		this.jobs.runNow(first, AUDIT);
		runOneWhileLocked(row, next);
		assertThat(state(first)).isEqualTo(JobState.SUCCEEDED);
		assertThat(storedState(next)).isEqualTo("waiting");
		runDue();
		assertThat(state(next)).isEqualTo(JobState.SUCCEEDED);
	}

	@Test
	void dependentWatchesAPrerequisiteOfItsOwnTransactionWithoutACheck() {
		UUID committed = enqueue("committed", NOW);
		new TransactionTemplate(new JdbcTransactionManager(database.dataSource())).executeWithoutResult((status) -> {
			UUID second = enqueue("second", NOW.after(committed));
			enqueue("third", NOW.after(second));
			enqueue("with deadline", NOW.after(second).deadline(START.plus(Duration.ofDays(1))));
		});
		assertThat(database.jdbc().queryForList("""
				select payload #>> '{}' from workhorse.job join workhorse.job_waiter on job_id = id
				where check_at is null""", String.class)).containsExactly("third");
		assertThat(database.count("job_run where watched")).isOne();
		runDue();
		assertThat(this.ran).containsExactly("committed", "second", "third", "with deadline");
	}

	@Test
	void successOfAChildResumesItsParent() {
		UUID parent = this.queue.enqueue("delegate", "child");
		runOne();
		runOne();
		assertThat(storedState(parent)).isEqualTo("ready");
		assertThat(database.count("follow_up")).isZero();
	}

	@Test
	void lockedParentGetsAWakeUpRequest() throws SQLException {
		UUID parent = this.queue.enqueue("delegate", "child");
		runOne();
		runOneWhileLocked("job_run where job_id", parent);
		assertThat(storedState(parent)).isEqualTo("waiting");
		runDue();
		assertThat(state(parent)).isEqualTo(JobState.SUCCEEDED);
	}

	private void runOne() {
		assertThat(this.node.runNext()).isPresent();
	}

	private void runOneWhileLocked(String row, UUID jobId) throws SQLException {
		try (Connection other = database.database().newConnection(); Statement statement = other.createStatement()) {
			other.setAutoCommit(false);
			statement.execute("select from workhorse.%s = '%s' for update".formatted(row, jobId));
			runOne();
			other.rollback();
		}
	}

	private static String storedState(UUID jobId) {
		return database.jdbc()
			.queryForObject("select state from workhorse.job_run where job_id = ?", String.class, jobId);
	}

}
