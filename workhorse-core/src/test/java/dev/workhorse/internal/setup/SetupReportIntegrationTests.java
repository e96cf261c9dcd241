package dev.workhorse.internal.setup;

import java.time.Duration;
import java.util.List;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import dev.workhorse.CoreDatabase;
import dev.workhorse.internal.loop.NodeClock;
import dev.workhorse.internal.maintenance.Maintenance;
import dev.workhorse.internal.maintenance.SetupReport;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.setup.SetupWarnings.Entry;
import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.worker.Logs;
import dev.workhorse.internal.worker.Nodes;
import dev.workhorse.recurring.Recurrence;
import dev.workhorse.runtime.Loops;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.StatementCounter;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.slf4j.LoggerFactory;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link SetupReport}.
 */
class SetupReportIntegrationTests {

	private static final Duration MINUTE = Duration.ofMinutes(1);

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	@AutoClose
	private final Nodes nodes = new Nodes(database);

	private final SetupWarnings warnings = new SetupWarnings();

	private final NodeSetups seenByOthers = Internals.of(database.builder().build()).nodeSetups();

	private final StatementCounter counter = StatementCounter.on(database.dataSource());

	@BeforeEach
	void forgetEarlierReports() {
		database.jdbc().update("delete from workhorse.node_setup");
	}

	@Test
	void nodeWithoutAWorkerIsListedUntilItStops() {
		Workhorse web = startWebNode();
		assertThat(this.seenByOthers.list()).singleElement()
			.returns("web", NodeSetup::name)
			.returns(false, NodeSetup::runsJobs)
			.returns(new NodeSetup.Retention(1, 2, 3, Duration.ofDays(1).toMillis()), NodeSetup::retentionMs)
			.returns(List.of(), NodeSetup::warnings);
		web.stop(Duration.ZERO);
		assertThat(database.count("node_setup")).isZero();
	}

	@Test
	void laterWarningIsSeenByItsNodeAtOnceAndByOthersAfterTheMaintenance() {
		Workhorse web = startWebNode();
		this.warnings.report(SetupWarning.MISSING_STORE, "Unknown store");
		Entry expected = new Entry("missing-store", "Unknown store");
		assertThat(Internals.of(web).nodeSetups().list().get(0).warnings()).containsExactly(expected);
		Loops.of(web).step(Maintenance.class);
		assertThat(this.seenByOthers.list().get(0).warnings()).containsExactly(expected);
	}

	@Test
	void silencedWarningIsNotListed() {
		Logger logger = (Logger) LoggerFactory.getLogger("dev.workhorse.setup.skipped-months");
		logger.setLevel(Level.ERROR);
		try {
			this.warnings.report(SetupWarning.SKIPPED_MONTHS, "Friday the 13th");
			assertThat(Internals.of(startWebNode()).nodeSetups().list().get(0).warnings()).isEmpty();
		}
		finally {
			logger.setLevel(null);
		}
	}

	@Test
	void nameOfAScheduleThatIsMadeAtRunTimeIsOnlyLogged() {
		Workhorse web = startWebNode();
		try (Logs logs = new Logs()) {
			web.recurringJobs().put("report-gone@example.org", "report", null, Recurrence.cron("0 0 6 15 * FRI"));
			assertThat(logs.containing("'report-gone@example.org' skips months")).hasSize(1);
		}
		Loops.of(web).step(Maintenance.class);
		assertThat(this.seenByOthers.list().get(0).warnings()).extracting(Entry::text)
			.singleElement()
			.asString()
			.startsWith("Recurring job '...' skips months");
	}

	@Test
	void textWithANulCharacterIsStored() {
		this.warnings.report(SetupWarning.MISSING_STORE, "Unknown {}", "a\0b");
		report("web", "workhorse").update();
		assertThat(this.seenByOthers.list().get(0).warnings()).hasSize(1);
	}

	@Test
	void idleNodeStaysListedForOneStatementInFiveMinutesAndADeadOneGoes() {
		report("dead", "workhorse").update();
		SetupReport idle = report("idle", "workhorse");
		this.counter.reset();
		for (int minute = 0; minute < 20; minute++) {
			idle.update();
			NodeClock.advance(MINUTE);
			database.clock().advance(MINUTE);
			assertThat(this.seenByOthers.list()).extracting(NodeSetup::name)
				.isEqualTo((minute < 11) ? List.of("dead", "idle") : List.of("idle"));
		}
		assertThat(this.counter.statements()).isEqualTo(4);
		assertThat(database.count("node_setup")).isOne();
	}

	@Test
	void reportThatFailsIsTriedAgain() {
		SetupReport report = report("web", "absent");
		report.update();
		report.update();
		assertThat(this.counter.statements()).isEqualTo(2);
	}

	private Workhorse startWebNode() {
		Workhorse web = this.nodes.start((builder) -> builder.name("web")
			.workerEnabled(false)
			.retention(Duration.ofMillis(1), Duration.ofMillis(2), Duration.ofMillis(3)));
		Internals.of(web).nodeSetups().includeWarnings(this.warnings);
		return web;
	}

	private SetupReport report(String name, String schema) {
		return new SetupReport(new SchemaJdbc(this.counter.dataSource(), schema), new SetupReport.Node(name, true),
				this.warnings, MINUTE);
	}

}
