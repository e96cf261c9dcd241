package dev.workhorse.internal.history;

import java.time.Duration;
import java.time.Instant;
import java.util.UUID;

import dev.workhorse.CoreDatabase;
import dev.workhorse.internal.maintenance.Maintenance;
import dev.workhorse.internal.maintenance.RetentionSettings;
import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.observation.AttemptOutcome;
import dev.workhorse.observation.WorkhorseListener.AttemptEnded;
import dev.workhorse.observation.WorkhorseListener.AttemptStarted;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.TestSize;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Checks the size that the manual states. Every type runs in every minute, on every node
 * at the end, and its times range from a millisecond to ten seconds.
 */
@Tag(Kind.COST)
class HistorySizeIntegrationTests {

	private static final int TYPES = 200;

	private static final int NODES = 20;

	private static final int MINUTES_OF_ALL_NODES = TestSize.of(3, 120);

	private static final UUID JOB = UUID.randomUUID();

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.unusedAndFrozenAt(Instant.parse("2030-01-01T00:00:31Z"));

	private final HistoryCounter counter = new HistoryCounter();

	private final HistoryWriter writer = new HistoryWriter(new SchemaJdbc(database.dataSource(), "workhorse"),
			this.counter);

	private final Maintenance maintenance = new Maintenance(database.dataSource(), "workhorse",
			RetentionSettings.DEFAULTS);

	@Test
	void twoHundredTypesOnTwentyNodesStayWithinSixtyMegabytes() {
		pass(200, Duration.ofHours(1), 1);
		pass(70, Duration.ofMinutes(1), 1);
		pass(MINUTES_OF_ALL_NODES, Duration.ofMinutes(1), NODES);
		assertThat(database.count("type_history")).isBetween(50_000L, 52_000L);
		assertThat(
				database.jdbc().queryForObject("select pg_total_relation_size('workhorse.type_history')", Long.class))
			.isLessThan(60_000_000L);
	}

	private void pass(int steps, Duration step, int nodes) {
		for (int done = 0; done < steps; done++) {
			for (int node = 0; node < nodes; node++) {
				countEachType();
				this.writer.store();
			}
			database.clock().advance(step);
			this.maintenance.run();
			// Autovacuum comes by after a fifth of the rows has changed.
			if (done * nodes % 40 == 0) {
				database.jdbc().execute("vacuum workhorse.type_history");
			}
		}
	}

	private void countEachType() {
		for (int number = 0; number < TYPES; number++) {
			String type = "billing.invoice.capture-" + number;
			for (Duration time : new Duration[] { Duration.ofMillis(1), Duration.ofSeconds(10) }) {
				this.counter.onAttemptStart(new AttemptStarted(JOB, "default", type, 1, time));
				this.counter.onAttemptEnd(new AttemptEnded(JOB, "default", type, 1, AttemptOutcome.SUCCEEDED, time));
			}
		}
	}

}
