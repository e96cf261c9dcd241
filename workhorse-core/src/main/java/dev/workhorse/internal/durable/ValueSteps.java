package dev.workhorse.internal.durable;

import java.lang.reflect.Type;
import java.util.Map;
import java.util.concurrent.Callable;

import dev.workhorse.handler.LeaseLostException;
import dev.workhorse.handler.PermanentFailureException;
import dev.workhorse.internal.json.KotlinFailures;
import dev.workhorse.internal.transaction.BoundTransactions;
import org.jspecify.annotations.Nullable;

/**
 * Runs the checkpoints and effects of one attempt, or returns their stored values. Used
 * by the thread of the handler only.
 */
final class ValueSteps {

	private final DurableExecution durable;

	private final Lease lease;

	private final StepRecord record;

	private final AttemptEffects effects;

	private boolean hasUsedEffects;

	private boolean hasStoredValue;

	private boolean working;

	ValueSteps(DurableExecution durable, Lease lease, StepRecord record) {
		this.durable = durable;
		this.lease = lease;
		this.record = record;
		this.effects = new AttemptEffects(durable, lease);
	}

	AttemptEffects effects() {
		return this.effects;
	}

	boolean hasUsedEffects() {
		return this.hasUsedEffects;
	}

	boolean hasStoredValue() {
		return this.hasStoredValue;
	}

	/**
	 * Whether the work of a checkpoint or effect is running.
	 */
	boolean isWorking() {
		return this.working;
	}

	<T extends @Nullable Object> T checkpoint(StepContext job, String name, Type type, Callable<? extends T> work) {
		String what = "checkpoint '%s'".formatted(name);
		Step known = reach(job, name, what);
		if (known != null) {
			return this.durable.readCheckpoint(what, this.lease.jobId(), known, type);
		}
		// before the work, which would otherwise run again at every attempt
		this.durable.requireWritable();
		// a handler that uses both calls has chosen between them
		boolean warns = !this.hasUsedEffects;
		if (warns) {
			this.durable.warnings().beforeCheckpoint(job.type(), name, job.isTransactional());
		}
		T value = run(work);
		Step checkpoint = toStep(name, what, value);
		job.underLease(() -> {
			this.durable.storeCheckpoint(this.lease, checkpoint, type);
			return checkpoint;
		});
		this.record.add(checkpoint);
		this.hasStoredValue = true;
		if (warns) {
			this.durable.warnings().afterCheckpoint(job.type(), name);
		}
		return value;
	}

	<T extends @Nullable Object> T effect(StepContext job, String name, Type type, Callable<? extends T> work) {
		this.hasUsedEffects = true;
		String what = "effect '%s'".formatted(name);
		Step known = reach(job, name, what);
		if (known != null) {
			return this.durable.readCheckpoint(what, this.lease.jobId(), known, type);
		}
		MisplacedWrites check = job.misplacedWrites();
		Map<String, Long> before = (check != null) ? check.count() : null;
		int calls = BoundTransactions.countCalls();
		T value = run(work);
		if (BoundTransactions.countCalls() > calls) {
			this.durable.warnings().requestInEffect(job.type(), name);
		}
		Step effect;
		try {
			effect = toStep(name, what, value);
		}
		catch (RuntimeException ex) {
			throw new PermanentFailureException(
					("The value of %s cannot be stored, so a retry would repeat its work; "
							+ "return a smaller or simpler value, such as an id. %s")
						.formatted(what, ex.getMessage()),
					ex);
		}
		this.record.addEffect(effect, job.underLease(() -> this.effects.store(effect, type)));
		this.hasStoredValue = true;
		if (check != null) {
			check.afterEffect(job.type(), name, before);
		}
		return value;
	}

	/**
	 * Reach a checkpoint or an effect.
	 * @return the stored step, {@code null} if its work may run
	 */
	private @Nullable Step reach(StepContext job, String name, String what) {
		job.begin(name);
		Step known = this.record.reach(name, StepKind.CHECKPOINT);
		if (known == null && job.hasLostItsJob()) {
			throw new LeaseLostException(what);
		}
		if (known == null) {
			job.takeNewStep();
		}
		return known;
	}

	private Step toStep(String name, String what, @Nullable Object value) {
		KotlinFailures.refuse(what, value);
		return Step.checkpoint(name, this.record.nextSeq(), this.durable.write(what, value));
	}

	// the compiler takes X for unchecked, so that any exception passes through as it is
	@SuppressWarnings("unchecked")
	private <T extends @Nullable Object, X extends Exception> T run(Callable<? extends T> work) throws X {
		this.working = true;
		try {
			return work.call();
		}
		catch (Exception ex) {
			throw (X) ex;
		}
		finally {
			this.working = false;
		}
	}

}
