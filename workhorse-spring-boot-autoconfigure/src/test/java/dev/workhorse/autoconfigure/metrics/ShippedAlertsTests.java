package dev.workhorse.autoconfigure.metrics;

import java.time.Duration;
import java.time.Instant;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that {@link ShippedAlerts} can fire each alert, so that its silence means
 * something.
 */
class ShippedAlertsTests {

	@Test
	void eachAlertFiresOnItsTrouble() {
		ShippedAlerts alerts = new ShippedAlerts(Instant.EPOCH);
		alerts.evaluate("""
				workhorse_issues{kind="failed",severity="error"} 1.0
				workhorse_issues{kind="late",severity="warning"} 1.0
				workhorse_queue_issues{kind="failed",queue="default",severity="error",type="mail"} 1.0
				workhorse_queue_issues{kind="hanging",queue="default",severity="warning",type="mail"} 1.0
				workhorse_queue_issues{kind="late",queue="default",severity="warning",type="none"} 1.0
				workhorse_queue_issues{kind="paused",queue="none",severity="warning",type="none"} 1.0
				workhorse_handlers_overdue{queue="default",type="mail"} 1.0
				workhorse_blocked_keys{queue="default",type="mail"} 1.0
				workhorse_paused{queue="default",source="handler"} 1.0
				workhorse_paused_indefinitely_seconds{queue="default"} 3601.0
				workhorse_dead_letters_total{queue="default",type="mail"} 1.0
				workhorse_keys{mode="idempotency"} 100001.0
				workhorse_vacuum_held_seconds 3601.0
				workhorse_nodes NaN""", Instant.EPOCH.plus(Duration.ofHours(1)));
		assertThat(alerts.fired()).doesNotContain("WorkhorseNoWorker");

		alerts.evaluate("", Instant.EPOCH.plus(Duration.ofHours(2)));

		assertThat(alerts.fired()).containsExactlyInAnyOrderElementsOf(alerts.names());
	}

}
