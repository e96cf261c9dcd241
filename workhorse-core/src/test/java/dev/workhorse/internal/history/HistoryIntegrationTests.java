package dev.workhorse.internal.history;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import dev.workhorse.CoreDatabase;
import dev.workhorse.InvalidRequestException;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.loop.NodeClock;
import dev.workhorse.internal.maintenance.Maintenance;
import dev.workhorse.internal.maintenance.RetentionSettings;
import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.observation.AttemptOutcome;
import dev.workhorse.observation.WorkhorseListener.AttemptEnded;
import dev.workhorse.operations.JobHistory;
import dev.workhorse.operations.JobHistory.Figures;
import dev.workhorse.operations.JobHistory.Report;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.Race;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.dao.DataAccessException;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.withinPercentage;

/**
 * How the figures of all nodes are stored, folded, removed and reported.
 */
class HistoryIntegrationTests {

	private static final Duration MINUTE = Duration.ofMinutes(1);

	private static final Duration HOUR = Duration.ofHours(1);

	private static final Duration WEEK = Duration.ofDays(7);

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(Instant.parse("2030-01-01T00:00:00Z"));

	private final JobHistory history = database.jobs().history();

	private final Node node = new Node();

	private Instant noon;

	@BeforeEach
	void beginJustAfterTheFirstMinuteOfAnAfternoon() {
		database.jdbc().update("delete from workhorse.type_history");
		Instant now = database.clock().now();
		this.noon = now.truncatedTo(ChronoUnit.DAYS).plus(36, ChronoUnit.HOURS);
		database.clock().advance(Duration.between(now, this.noon.plusSeconds(61)));
	}

	@Test
	void figuresOfAllNodesBelongToTheMinuteThatIsOver() {
		this.node.succeed("mail", 10, 19).store();
		new Node().succeed("mail", 4_000, 2).succeed("invoice", 10, 1).store();
		this.node.store();
		Report hour = this.history.last(HOUR);
		assertThat(hour).returns(this.noon.minus(59, ChronoUnit.MINUTES), Report::from)
			.returns(this.noon.plusSeconds(120), Report::until)
			.returns(MINUTE, Report::step)
			.returns(false, Report::isCapped);
		assertThat(succeeded(hour)).hasSize(61).endsWith(0L, 22L, 0L);
		assertThat(hour.byType().keySet()).containsExactly("invoice", "mail");
		assertThat(hour.byType().get("mail").ran(0.5).toNanos()).isCloseTo(10_000_000, withinPercentage(10));
		assertThat(hour.byType().get("mail").ran(0.95).toMillis()).isCloseTo(4_000, withinPercentage(10));
	}

	@Test
	void foldingMinutesIntoHoursChangesNoReport() {
		for (int minute = 0; minute < 130; minute++) {
			this.node.succeed("mail", 10L * (minute + 1), 1).store();
			database.clock().advance(MINUTE);
		}
		List<String> before = List.of(describe(this.history.last(HOUR)), describe(this.history.last(WEEK)));
		maintain();
		assertThat(database.count("type_history")).isEqualTo(2 + 63);
		assertThat(List.of(describe(this.history.last(HOUR)), describe(this.history.last(WEEK)))).isEqualTo(before);
		assertThat(succeeded(this.history.last(WEEK))).hasSize(169).endsWith(0L, 60L, 60L, 10L);
	}

	@Test
	void errorsOfAllNodesAddUpAndOutlastTheirMinutes() {
		this.node.fail("mail", "Timeout", 2).store();
		new Node().succeed("mail", 10, 1).store();
		new Node().fail("mail", "Timeout", 1).fail("mail", "Refused", 5).store();
		database.clock().advance(MINUTE);
		this.node.fail("mail", "Timeout", 1).counter.onAttemptLost("mail");
		this.node.store();
		database.clock().advance(Duration.ofDays(2));
		maintain();
		assertThat(database.count("type_history")).isOne();
		Report week = this.history.last(WEEK);
		assertThat(week.byType().get("mail").errors()).isEqualTo(week.total().errors())
			.containsExactly(Map.entry("Refused", 5L), Map.entry("Timeout", 4L), Map.entry("lease-expired", 1L));
	}

	@Test
	void errorsBeyondTheBoundAreOnlyCounted() {
		for (int error = 0; error < 50; error++) {
			this.node.fail("mail", "Rare" + error, 1);
		}
		this.node.store();
		assertThat(storedErrorNames()).isEqualTo(ErrorCounts.MAX_ERROR_NAMES + 1);
		this.node.fail("mail", "Frequent", 7).store();
		assertThat(storedErrorNames()).isEqualTo(ErrorCounts.MAX_ERROR_NAMES + 1);
		Figures mail = this.history.last(HOUR).byType().get("mail");
		assertThat(mail.errors()).hasSize(ErrorCounts.MAX_ERROR_NAMES).containsEntry("Frequent", 7L);
		assertThat(mail.otherErrors()).isEqualTo(41);
	}

	private static int storedErrorNames() {
		return database.jdbc()
			.queryForObject("select count(*) from workhorse.type_history, jsonb_object_keys(errors)", Integer.class);
	}

	@Test
	void hourIsReportedForEightDaysAndThenRemoved() {
		this.node.succeed("mail", 10, 1).store();
		database.clock().advance(Duration.ofDays(8).plusMinutes(58));
		maintain();
		assertThat(succeeded(this.history.last(Duration.ofDays(30)))).hasSize(193).startsWith(1L);
		database.clock().advance(MINUTE);
		assertThat(this.history.last(Duration.ofDays(30)).byType()).isEmpty();
		maintain();
		assertThat(database.count("type_history")).isZero();
	}

	@Test
	void periodIsWidenedToWholeStepsAndIsEmptyWhereNothingCanBeKept() {
		this.node.succeed("mail", 10, 1).store();
		database.clock().advance(Duration.ofDays(2));
		assertThat(this.history.between(this.noon.plusSeconds(1_800), this.noon.plusSeconds(3_601)))
			.returns(this.noon, Report::from)
			.returns(List.of(1L, 0L), HistoryIntegrationTests::succeeded);
		assertThat(succeeded(this.history.between(this.noon.minus(HOUR), this.noon))).containsExactly(0L);
		assertThat(this.history.between(Instant.EPOCH, this.noon.minus(WEEK)).overTime()).isEmpty();
		assertThat(this.history.between(this.noon.plus(WEEK), this.noon.plus(WEEK).plus(HOUR)).overTime()).isEmpty();
		assertThatExceptionOfType(InvalidRequestException.class)
			.isThrownBy(() -> this.history.between(this.noon, this.noon))
			.withMessageContaining("until");
	}

	@Test
	void figuresThatCannotBeStoredKeepTheirMinute() {
		database.jdbc().execute("alter table workhorse.type_history add constraint down check (false)");
		try {
			assertThatExceptionOfType(DataAccessException.class).isThrownBy(this.node.succeed("mail", 10, 3)::store);
		}
		finally {
			database.jdbc().execute("alter table workhorse.type_history drop constraint down");
		}
		database.clock().advance(MINUTE.multipliedBy(2));
		NodeClock.advance(MINUTE.multipliedBy(2));
		this.node.succeed("mail", 10, 1).store();
		assertThat(succeeded(this.history.last(HOUR))).endsWith(3L, 0L, 1L, 0L);
	}

	@Test
	void typesBeyondTheBoundCountOnlyInTheTotalUntilAnHourHasPassed() {
		for (int type = 0; type < HistoryCounter.MAX_TYPES + 5; type++) {
			this.node.succeed("type-" + type, 10, 1);
		}
		this.node.store();
		assertThat(database.count("type_history")).isEqualTo(HistoryCounter.MAX_TYPES + 1);
		NodeClock.advance(HOUR);
		this.node.store();
		this.node.succeed("late", 10, 2).store();
		Report hour = this.history.last(HOUR);
		assertThat(hour.total().succeeded()).isEqualTo(HistoryCounter.MAX_TYPES + 7);
		assertThat(hour.byType().keySet()).hasSize(HistoryCounter.MAX_TYPES).contains("late").doesNotContain("");
		assertThat(hour.isCapped()).isTrue();
	}

	@Test
	void nothingIsLostOrDoubledWhileThreadsCountAndNodesStoreAndFold() {
		Node other = new Node();
		List<Throwable> failures = Race.of(6).run((thread) -> {
			for (int round = 0; round < 40; round++) {
				Node node = (thread % 2 == 0) ? this.node : other;
				node.succeed("mail", 10, 50).succeed("type-" + round % 3, 10, 50).store();
				if (thread == 0) {
					database.clock().advance(HOUR);
					maintain();
				}
			}
			return null;
		}).failures();
		assertThat(failures).isEmpty();
		assertThat(this.history.last(WEEK).total().succeeded()).isEqualTo(6 * 40 * 100);
	}

	@Test
	void nodeReportsItsOwnFiguresAtOnceAndStoresThemWhenItStops() {
		Workhorse worker = database.builder()
			.handler(HandlerDefinition.of("mail", String.class, (payload, job) -> null))
			.build();
		worker.start();
		try {
			worker.queue().enqueue("mail", "x");
			Polling.await("the success").until(() -> worker.jobs().history().last(HOUR).total().succeeded() == 1);
			assertThat(worker.jobs().history().between(this.noon.minus(WEEK), this.noon).byType()).isEmpty();
		}
		finally {
			worker.stop(Duration.ZERO);
		}
		assertThat(this.history.last(HOUR).byType().get("mail")).returns(1L, Figures::accepted)
			.returns(1L, Figures::succeeded);
	}

	private static List<Long> succeeded(Report report) {
		return report.overTime().stream().map(Figures::succeeded).toList();
	}

	private static String describe(Report report) {
		return succeeded(report) + " " + report.overTime().stream().map((step) -> step.ran(0.95)).toList() + " "
				+ report.byType() + " " + report.byType().get("mail").ran(0.5);
	}

	private static void maintain() {
		new Maintenance(database.dataSource(), "workhorse", RetentionSettings.DEFAULTS).run();
	}

	private static final class Node {

		private final HistoryCounter counter = new HistoryCounter();

		private final HistoryWriter writer = new HistoryWriter(new SchemaJdbc(database.dataSource(), "workhorse"),
				this.counter);

		Node succeed(String type, long millis, int times) {
			for (int job = 0; job < times; job++) {
				this.counter.onAttemptEnd(new AttemptEnded(new UUID(0, 0), "default", type, 1, AttemptOutcome.SUCCEEDED,
						Duration.ofMillis(millis)));
			}
			return this;
		}

		Node fail(String type, String error, int times) {
			for (int job = 0; job < times; job++) {
				this.counter.onError(type, error);
			}
			return this;
		}

		void store() {
			this.writer.store();
		}

	}

}
