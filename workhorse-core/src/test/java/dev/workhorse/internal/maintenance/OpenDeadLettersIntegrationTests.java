package dev.workhorse.internal.maintenance;

import java.time.Duration;
import java.util.List;
import java.util.UUID;

import dev.workhorse.CoreDatabase;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.internal.operations.AbstractStoreTests;
import dev.workhorse.operations.BulkAction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A dead letter stays until it is closed, and then for 14 days.
 */
class OpenDeadLettersIntegrationTests extends AbstractStoreTests {

	@RegisterExtension
	static final CoreDatabase database = CoreDatabase.frozenAt(START);

	private static final Duration YEAR = Duration.ofDays(365);

	OpenDeadLettersIntegrationTests() {
		super(database);
	}

	@Test
	void openOneStaysWithItsKeyAndCanBeRetried() {
		InvokeOptions options = InvokeOptions.dedupeKey("invoice-7").maxAttempts(1);
		UUID letter = invoke("call", options);
		runDue();
		cleanUpAfter(YEAR);
		assertThat(invoke("call", options)).isEqualTo(letter);
		Recovery.RETRY.one(this.jobs, letter);
		repairAndRun();
		assertThat(this.effects).containsExactly("call");
	}

	@Test
	void dismissedOneGoes14DaysAfterItsDismissal() {
		UUID letter = run("call", NOW);
		cleanUpAfter(YEAR);
		this.jobs.dismiss(letter, ADA);
		assertGoAfter14Days(letter);
	}

	@Test
	void redrivenOneGoes14DaysLaterWithItsFailedChild() {
		UUID parent = runParent("parent", "call");
		UUID child = child(parent);
		cleanUpAfter(YEAR);
		Recovery.REDRIVE.one(this.jobs, parent);
		repairAndRun();
		assertGoAfter14Days(parent, child);
	}

	@Test
	void erasedOneGoes14DaysLater() {
		UUID letter = run("call", NOW);
		cleanUpAfter(YEAR);
		apply(BulkAction.erase(), letter);
		cleanUpAfter(Duration.ZERO);
		assertGoAfter14Days(letter);
	}

	@Test
	void oneThatFailsAgainAfterADismissalIsOpenAgain() {
		UUID letter = run("call", NOW);
		this.jobs.dismiss(letter, ADA);
		cleanUpAfter(DAY);
		Recovery.RETRY.one(this.jobs, letter);
		runDue();
		cleanUpAfter(YEAR);
		assertThat(this.jobs.find(letter)).isPresent();
	}

	@Test
	void setTimeRemovesOpenAndClosedOnesFromWhenTheyFailed() {
		UUID open = run("call", NOW);
		UUID dismissed = run("call", NOW);
		database.clock().advance(Duration.ofDays(6));
		this.jobs.dismiss(dismissed, ADA);
		Maintenance node = new Maintenance(database.dataSource(), "workhorse",
				new RetentionSettings(null, Duration.ofDays(7), null, null, HOUR));
		assertThat(node.run().jobs()).isZero();
		database.clock().advance(DAY.plusSeconds(1));
		node.run();
		assertThat(List.of(open, dismissed)).allMatch((letter) -> this.jobs.find(letter).isEmpty());
	}

	private void assertGoAfter14Days(UUID... letters) {
		cleanUpAfter(Duration.ofDays(14));
		assertThat(letters).allMatch((letter) -> this.jobs.find(letter).isPresent());
		cleanUpAfter(Duration.ofSeconds(1));
		// A child stays until its failed parent is gone.
		cleanUpAfter(Duration.ZERO);
		assertThat(letters).allMatch((letter) -> this.jobs.find(letter).isEmpty());
	}

}
