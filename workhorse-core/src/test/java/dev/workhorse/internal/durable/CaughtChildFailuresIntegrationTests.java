package dev.workhorse.internal.durable;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

import dev.workhorse.CoreDatabase;
import dev.workhorse.handler.ChildFailedException;
import dev.workhorse.handler.ChildFailedException.Child;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.PermanentFailureException;
import dev.workhorse.operations.JobState;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

/**
 * A failed child that its parent has moved past stays failed for that parent.
 */
class CaughtChildFailuresIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(Instant.parse("2026-03-01T00:00:00Z"));

	@AutoClose
	private final SteppedJob parent = new SteppedJob(database);

	@AutoClose
	private final SteppedJob child = new SteppedJob(database);

	private final List<Child> caught = new ArrayList<>();

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void parentKeepsItsPathWhenItsChildIsRetried(boolean childHasSucceeded) {
		this.parent.deploy((context) -> {
			this.parent.effect(context, (succeeds(context)) ? "ship" : "refund");
			context.sleep("pause", SteppedJob.DAY);
		});
		failChild();
		this.parent.run();
		this.child.retry();
		if (childHasSucceeded) {
			this.child.run();
		}
		assertThat(this.parent.run()).isNull();
		assertThat(this.parent.state()).isEqualTo(JobState.SUCCEEDED);
		assertThat(this.parent.calls).containsExactly("refund");
		assertThat(this.caught).extracting(Child::end, Child::errorType, Child::errorMessage)
			.containsExactly(tuple("failed", PermanentFailureException.class.getName(), "Ada has no stock"),
					tuple("failed", PermanentFailureException.class.getName(), null));
		assertThat(database.count("checkpoint where cast(value as text) like '%Ada%'")).isZero();
	}

	private boolean succeeds(JobContext context) {
		context.invokeChild("stock", this.child.type, "x");
		return hasSucceeded(context);
	}

	private boolean hasSucceeded(JobContext context) {
		try {
			context.awaitChild("stock", Void.class);
			return true;
		}
		catch (ChildFailedException ex) {
			this.caught.add(ex.child());
			return false;
		}
	}

	private void failChild() {
		this.parent.run();
		this.child.use(database.jobs().steps(this.parent.id()).get(0).jobId());
		this.child.deploy((context) -> {
			throw new PermanentFailureException("Ada has no stock");
		});
		this.child.run();
		this.child.deploy((context) -> context.log("repaired"));
	}

	@Test
	void laterWaitSeesTheRetriedChild() {
		this.parent.deploy((context) -> {
			if (!succeeds(context)) {
				context.sleep("for a repair", SteppedJob.DAY);
				this.parent.effect(context, (hasSucceeded(context)) ? "ship" : "refund");
			}
		});
		failChild();
		this.parent.run();
		this.child.retry();
		this.child.run();
		assertThat(this.parent.run()).isNull();
		assertThat(this.parent.calls).containsExactly("ship");
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void parentThatDiedOfItsChildGoesOnAfterEitherIsRetried(boolean retryChild) {
		this.parent.deploy((context) -> {
			context.invokeChild("stock", this.child.type, "x");
			try {
				context.awaitChild("stock", Void.class);
			}
			catch (ChildFailedException ex) {
				this.parent.effect(context, "report");
				throw ex;
			}
			this.parent.effect(context, "ship");
		});
		failChild();
		this.parent.run();
		assertThat(this.parent.state()).isEqualTo(JobState.FAILED);
		((retryChild) ? this.child : this.parent).retry();
		this.child.run();
		assertThat(this.parent.run()).isNull();
		assertThat(this.parent.calls).containsExactly("report", "ship");
	}

}
