package dev.workhorse.internal.worker.attempt;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Ownership}.
 */
class OwnershipTests {

	private final Ownership ownership = new Ownership();

	@ParameterizedTest
	@CsvSource({ "recorded recorded, false, false", "recorded lost, true, false", "lost recorded, true, false",
			"lost lost, true, false", "lost superseded, true, true", "superseded lost, true, true",
			"recorded superseded, true, true", "superseded recorded, true, true" })
	void strongestReportStandsAndOnlyTheFirstLossIsNew(String reports, boolean lost, boolean superseded) {
		assertThat(this.ownership.isRecordedOrLost()).isFalse();
		int newLosses = 0;
		for (String report : reports.split(" ", -1)) {
			if (report.equals("recorded")) {
				this.ownership.markResultRecorded();
			}
			else if (this.ownership.lose(report.equals("superseded"))) {
				newLosses++;
			}
		}
		assertThat(this.ownership).extracting(Ownership::isRecordedOrLost, Ownership::isLost, Ownership::isSuperseded)
			.containsExactly(true, lost, superseded);
		assertThat(newLosses).isEqualTo((lost) ? 1 : 0);
	}

	@Test
	void droppedResultSettlesNothingAndIsRememberedAfterTheLoss() {
		Error cause = new OutOfMemoryError("Staged");
		this.ownership.markResultUnstored(cause);
		assertThat(this.ownership.isRecordedOrLost()).isFalse();
		this.ownership.lose(false);
		assertThat(this.ownership.unstoredResultCause()).isSameAs(cause);
	}

}
