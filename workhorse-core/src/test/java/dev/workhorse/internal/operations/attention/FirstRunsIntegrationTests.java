package dev.workhorse.internal.operations.attention;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;

import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Until a job of its type has succeeded, the steps before a wait say nothing about those
 * after it.
 */
@Tag(Kind.EXHAUSTIVE)
class FirstRunsIntegrationTests extends AbstractFleetTests {

	private static final Duration MINUTE = Duration.ofMinutes(1);

	private final AtomicInteger longSteps = new AtomicInteger();

	@BeforeEach
	void startNode() {
		this.fleet.start(List.of(working("check"), handler("export", (wait, job) -> {
			switch (wait) {
				case "approval" -> job.awaitSignal("approval", String.class, Duration.ofDays(1));
				case "sleep" -> job.sleep("pause", MINUTE);
				case "child" -> {
					job.invokeChild("check", "check", "x");
					job.awaitChild("check", String.class);
				}
				default -> {
					return wait;
				}
			}
			this.longSteps.incrementAndGet();
			this.fleet.block();
			return wait;
		})));
	}

	@ParameterizedTest
	@ValueSource(strings = { "approval", "sleep", "child" })
	void firstLongStepMayTakeAnHour(String wait) {
		beginLongStepAfter(wait);
		this.fleet.jump(Duration.ofMinutes(57));
		assertThat(kinds()).isEmpty();
		this.fleet.jump(Duration.ofMinutes(3));
		assertThat(kinds()).containsExactly("hanging");
		assertThat(this.fleet.issues().get(0).nextStep()).contains("no run of this type has succeeded");
	}

	@Test
	void longStepBeforeAWaitCountsBeforeAndAfterTheFirstSuccess() {
		beginLongStepAfter("approval");
		this.database.jdbc().update("update workhorse.longest_run set run_ms = ?", Duration.ofHours(1).toMillis());
		this.fleet.jump(Duration.ofMinutes(110));
		assertThat(kinds()).isEmpty();
		succeedOnce();
		assertThat(kinds()).isEmpty();
	}

	@Test
	void firstSuccessEndsTheHourEvenIfItWasQuicker() {
		beginLongStepAfter("approval");
		this.database.jdbc().update("update workhorse.longest_run set run_ms = ?", MINUTE.toMillis());
		succeedOnce();
		this.fleet.jump(Duration.ofMinutes(5));
		assertThat(kinds()).containsExactly("hanging");
	}

	@Test
	void laterWaitDoesNotUndoASuccess() {
		succeedOnce();
		this.database.jdbc().update("update workhorse.longest_run set noted_at = noted_at - interval '36 days'");
		beginLongStepAfter("approval");
		this.fleet.jump(Duration.ofMinutes(5));
		assertThat(kinds()).containsExactly("hanging");
	}

	private void beginLongStepAfter(String wait) {
		UUID job = this.web.queue().enqueue("export", wait);
		this.fleet.work();
		this.web.workflows().signal(job, "approval", "yes");
		this.fleet.jump(MINUTE);
		this.fleet.workUntil(() -> this.longSteps.get() == 1);
		this.fleet.storeFigures();
	}

	private void succeedOnce() {
		this.web.queue().enqueue("export", "none");
		this.fleet.workUntil(() -> succeeded("export") == 1);
		this.fleet.storeFigures();
	}

}
