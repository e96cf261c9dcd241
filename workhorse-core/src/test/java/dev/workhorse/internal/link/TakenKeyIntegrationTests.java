package dev.workhorse.internal.link;

import java.util.UUID;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.internal.operations.AbstractRecoveryTests;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.NotADeadLetterException;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * The next job of a {@code whileUnfinished} key stands in for a failed one only if it
 * does the same work.
 */
@Tag(Kind.EXHAUSTIVE)
class TakenKeyIntegrationTests extends AbstractRecoveryTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(START);

	TakenKeyIntegrationTests() {
		super(database);
	}

	@ParameterizedTest
	@CsvSource({ "call, March, false, SUCCEEDED", "call, April, false, FAILED", "work, March, false, FAILED",
			"call, March, true, SUCCEEDED", "call, April, true, FAILED" })
	void dependentFollowsOnlyEqualWork(String type, String month, boolean released, JobState expected) {
		UUID march = export("call", "March");
		runDue();
		if (released) {
			this.jobs.releaseKeyOf(march, ADA);
		}
		export(type, month);
		UUID deletion = deleteAfter(march);
		repairAndRun();
		assertThat(job(deletion).state()).isEqualTo(expected);
	}

	@Test
	void dependentThatFailedWithItsPrerequisiteDoesNotRunAfterOtherWork() {
		UUID march = export("call", "March");
		deleteAfter(march);
		runDue();
		export("call", "April");
		repairAndRun();
		this.jobs.retryAll(ALL, "all", ADA, false);
		runDue();
		assertThat(this.effects).containsExactly("April");
	}

	@ParameterizedTest
	@EnumSource
	void deadLetterIsNotRecoveredButCanBeEnqueuedAgain(Recovery recovery) {
		UUID march = export("call", "March");
		runDue();
		export("call", "April");
		assertThatExceptionOfType(NotADeadLetterException.class).isThrownBy(() -> recovery.one(this.jobs, march))
			.withMessageContaining("enqueue it and its dependents again");
		assertThat(recovery.all(this.jobs)).isZero();
		repairAndRun();
		deleteAfter(export("call", "March"));
		runDue();
		assertThat(this.effects).containsExactly("April", "March", "delete March");
	}

	private UUID export(String type, String month) {
		return this.node.queue().enqueue(type, month, EnqueueOptions.whileUnfinished("export:7"));
	}

	private UUID deleteAfter(UUID export) {
		return this.node.queue().enqueue("work", "delete March", EnqueueOptions.defaults().after(export));
	}

}
