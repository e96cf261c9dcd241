package dev.workhorse.production;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.ReadOnlyTransactionException;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.handler.EventMatch;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobFailure;
import dev.workhorse.handler.PermanentFailureException;
import dev.workhorse.handler.RetryLaterException;
import dev.workhorse.operations.Audit;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tries each method of {@link JobContext} and {@link JobFailure} in a transaction on a
 * standby that has never seen the job.
 */
@Tag(Kind.PROCESS)
class ReadOnlyHandlerIntegrationTests {

	private static final Duration HOUR = Duration.ofHours(1);

	/** Too long to be loaded together with its step or link. */
	private static final String LONG_VALUE = "x".repeat(5_000);

	private static final Audit AUDIT = new Audit("test", "standby");

	@AutoClose
	private static final ProductionNode node = new ProductionNode();

	private final AtomicInteger sent = new AtomicInteger();

	@Test
	void retriesDoNotRepeatAnEffect() {
		UUID id = start((job) -> {
			int letter = job.effect("letter", Integer.class, this.sent::incrementAndGet);
			if (job.attempt() < job.maxAttempts()) {
				throw new IllegalStateException("The archive is closed");
			}
			return letter;
		});
		assertThat(result(id)).isEqualTo(1);
	}

	@Test
	void factsOfTheJobAreKnownEvenAfterAnSqlError() {
		List<Object> facts = new CopyOnWriteArrayList<>();
		UUID id = start((job) -> {
			assertThatExceptionOfType(DataAccessException.class)
				.isThrownBy(() -> new JdbcTemplate(node.bean(DataSource.class)).execute("select 1 / 0"));
			Collections.addAll(facts, job.jobId(), job.type(), job.queue(), job.concurrencyKey(), job.isCancelled(),
					job.isSuperseded(), job.isLeaseLost(), job.store(), job.deadline(), job.event(), job.occurrence(),
					job.failure());
			throw new PermanentFailureException("Done");
		});
		TestJobStore.awaitFinished(node.context, id);
		assertThat(facts).containsExactly(id, "read-only", "default", "acme", false, false, false, null, null, null,
				null, null);
	}

	@Test
	void progressAndCancellationPassTheStandby() {
		List<String> seen = new CopyOnWriteArrayList<>();
		UUID id = start((job) -> {
			job.log("Half way");
			job.progress(50);
			Polling.await("the cancellation").until(job::isCancelled);
			return seen.add(node.jobs.find(job.jobId()).orElseThrow().progress());
		});
		Polling.await("the progress").until(() -> node.jobs.find(id).orElseThrow().progress(), "50"::equals);
		node.jobs.cancel(id, AUDIT);
		assertThatThrownBy(() -> result(id)).hasMessageContaining("was cancelled");
		assertThat(seen).containsExactly("50");
	}

	@Test
	void ownJobIsReadWhileThePrimarysPoolIsFull() {
		HikariDataSource pool = node.context.getBean("primary", HikariDataSource.class);
		UUID id = start((job) -> {
			List<Connection> held = new ArrayList<>();
			try {
				while (held.size() < pool.getMaximumPoolSize()) {
					held.add(pool.getConnection());
				}
				return node.jobs.find(job.jobId()).isPresent();
			}
			catch (SQLException ex) {
				throw new IllegalStateException(ex);
			}
			finally {
				held.forEach(JdbcUtils::closeConnection);
			}
		});
		assertThat(result(id)).isEqualTo(true);
	}

	@Test
	void interruptedHandlerGetsItsAnswerAndKeepsItsInterrupt() {
		UUID id = start((job) -> {
			Thread.currentThread().interrupt();
			return List.of(node.jobs.find(job.jobId()).isPresent(), Thread.interrupted());
		});
		assertThat(result(id)).isEqualTo(List.of(true, true));
	}

	@Test
	void otherJobIsReadFromTheStandby() {
		UUID other = start((job) -> "other");
		assertThat(result(start((job) -> node.jobs.find(other).isPresent()))).isEqualTo(false);
	}

	@Test
	void outagesAreCountedAndUseNoAttempt() {
		Duration moment = Duration.ofSeconds(1);
		List<RetryLaterException> outages = List.of(RetryLaterException.withoutAttempt("Down", Duration.ZERO),
				RetryLaterException.pausingKey("Down", moment), RetryLaterException.pausingQueue("Down", moment));
		UUID id = start((job) -> {
			int run = this.sent.getAndIncrement();
			if (run < outages.size()) {
				throw outages.get(run);
			}
			return List.of(job.attempt(), job.postponements());
		});
		assertThat(result(id)).isEqualTo(List.of(1, 3));
	}

	@Test
	void sleepsEndAndSurviveARestart() {
		UUID id = start((job) -> {
			int letter = job.effect("letter", Integer.class, this.sent::incrementAndGet);
			job.sleepUntil("past", Instant.EPOCH);
			job.sleep("night", HOUR);
			return letter;
		});
		Polling.await("the sleep").until(() -> node.jobs.steps(id), (steps) -> steps.size() == 2);
		node.context.stop();
		node.database.clock.advance(HOUR);
		node.context.start();
		assertThat(result(id)).isEqualTo(1);
	}

	@ParameterizedTest
	@ValueSource(strings = { "checkpoint", "child", "event", "signal", "emit" })
	void stepThatWritesIsRefusedWithItsCure(String step) {
		UUID id = start((job) -> switch (step) {
			case "checkpoint" -> job.checkpoint(step, Integer.class, this.sent::incrementAndGet);
			case "child" -> job.invokeChild(step, "entry.add", "refused");
			case "event" -> job.awaitEvent(step, EventMatch.of("paid"), String.class);
			case "signal" -> job.awaitSignal(step, String.class, HOUR);
			default -> job.emit("paid", null);
		});
		assertThatThrownBy(() -> result(id)).hasMessageContaining("call it from a read-write transaction");
		assertThat(this.sent).hasValue(0);
	}

	@Test
	void stepsWorkInAReadWriteTransactionAndAreReadOnTheStandby() {
		UUID id = start((job) -> {
			job.effect("letter", Integer.class, this.sent::incrementAndGet);
			node.write(() -> job.checkpoint("emit", UUID.class, () -> job.emit("paid", null)));
			node.write(() -> job.invokeChild("child", "entry.add", "child"));
			return List.of(job.awaitChild("child", String.class), job.awaitAll(List.of("child"), String.class, HOUR),
					node.write(() -> job.awaitSignal("approval", String.class, HOUR)));
		});
		Polling.await("the wait").until(() -> node.workflows.signalWait(id).isPresent());
		node.workflows.signal(id, "approval", "yes");
		assertThat(result(id)).isEqualTo(List.of("child", List.of("child"), "yes"));
		assertThat(this.sent).hasValue(1);
		assertThat(node.database.settledEntries("child")).containsExactly("acme child");
	}

	@Test
	void callbackSeesTheMembersOfItsGroup() {
		EnqueueRequest callback = request((job) -> List.of(node.workflows.progress(job.jobId()).succeeded(),
				node.workflows.unsuccessfulPrerequisites(job.jobId()).count(),
				node.workflows.prerequisites(job.jobId()).findFirst().orElseThrow().result(String.class)));
		List<EnqueueRequest> members = List.of(new EnqueueRequest("entry.add", LONG_VALUE), request((job) -> {
			throw new PermanentFailureException("A bad row");
		}));
		UUID id = node.write("acme", () -> node.workflows.enqueueGroup(callback, members).jobId());
		assertThat(result(id)).isEqualTo(List.of(1, 1, LONG_VALUE));
	}

	@Test
	void failureHandlerSeesTheFailureAndRefundsOnce() {
		List<Object> facts = new CopyOnWriteArrayList<>();
		UUID id = start(node.bean(ReadOnlyHandlers.class).request((job) -> {
			job.effect("charge", String.class, () -> LONG_VALUE);
			node.write(() -> job.invokeChild("pack", "entry.add", "packed"));
			throw new PermanentFailureException("Lost after it was " + job.awaitChild("pack", String.class));
		}, (job) -> {
			JobFailure failure = job.failure();
			assertThatExceptionOfType(ReadOnlyTransactionException.class).isThrownBy(failure::compensated);
			node.transaction("transactionManager").executeWithoutResult((status) -> failure.compensated());
			job.effect("refund", Integer.class, this.sent::incrementAndGet);
			if (job.attempt() == 1) {
				throw new IllegalStateException("The archive is closed");
			}
			facts.addAll(List.of(failure.jobId(), failure.attempts(), failure.errorType(), failure.errorMessage(),
					failure.steps(), failure.step("charge", String.class), failure.step("pack", String.class)));
		}));
		assertThat(node.database.settledEntries("packed")).containsExactly("acme packed");
		assertThat(facts).containsExactly(id, 1, PermanentFailureException.class.getName(), "Lost after it was packed",
				List.of("charge", "pack"), Optional.of(LONG_VALUE), Optional.of("packed"));
		assertThat(this.sent).hasValue(1);
	}

	private static EnqueueRequest request(Function<JobContext, Object> handler) {
		return node.bean(ReadOnlyHandlers.class).request(handler, (job) -> {
		});
	}

	private static UUID start(Function<JobContext, Object> handler) {
		return start(request(handler));
	}

	private static UUID start(EnqueueRequest request) {
		return node.write("acme", () -> node.queue.enqueue(request.type(), request.payload()));
	}

	private static Object result(UUID id) {
		return node.workflows.await(id, Object.class, Polling.TIMEOUT);
	}

}
