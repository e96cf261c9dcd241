package dev.workhorse.internal.durable;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

import dev.workhorse.InvalidRequestException;
import dev.workhorse.handler.StepMismatchException;
import dev.workhorse.internal.json.HeapShare;
import org.jspecify.annotations.Nullable;

/**
 * The stored steps of a job, and which of them this attempt has reached. Read once, at
 * the first step of the attempt.
 */
final class StepRecord {

	/** Every attempt holds all steps of its job in memory. */
	private static final int MAX_STEPS = 1_000_000;

	private final DurableExecution durable;

	private final Lease lease;

	private final Map<String, Step> steps = new HashMap<>();

	private final Set<String> reached = new HashSet<>();

	private boolean loaded;

	private long addedBytes;

	/** The place of the last step that was reached. */
	private int last;

	private int highestSeq;

	/** Whether steps were rolled back; from then on their order is not checked. */
	private boolean rolledBack;

	StepRecord(DurableExecution durable, Lease lease) {
		this.durable = durable;
		this.lease = lease;
	}

	void load() {
		if (!this.loaded) {
			this.durable.findSteps(this.lease.jobId()).forEach(this::put);
			this.loaded = true;
		}
	}

	/**
	 * Forget everything and read it again at the next step.
	 */
	private void forget() {
		this.loaded = false;
		this.steps.clear();
		this.reached.clear();
		this.highestSeq = 0;
		this.rolledBack = true;
	}

	/**
	 * Reach a step.
	 * @return the stored step, {@code null} if it is new
	 */
	@Nullable Step reach(String name, StepKind kind) {
		Step step = this.steps.get(name);
		if (step == null) {
			requireCapacity(name);
			return null;
		}
		if (step.kind() != kind) {
			throw new StepMismatchException(
					("Step '%s' of job %s was first reached as a step of kind '%s', not '%s'; give each step "
							+ "its own name")
						.formatted(name, this.lease.jobId(), step.kind().label(), kind.label()));
		}
		if (this.reached.add(name) && step.seq() > 0 && !this.rolledBack) {
			if (step.seq() < this.last) {
				throw new StepMismatchException(
						("Step '%s' of job %s is out of order compared with an earlier run; reach the steps in the"
								+ " same order each time")
							.formatted(name, this.lease.jobId()));
			}
			this.last = step.seq();
		}
		return step;
	}

	private void requireCapacity(String name) {
		if (this.steps.size() >= MAX_STEPS) {
			throw new InvalidRequestException("name",
					"within the limit of %,d steps per job (continue the work in a new job)".formatted(MAX_STEPS),
					"'%s' after %,d steps".formatted(name, this.steps.size()));
		}
	}

	/**
	 * The names of the job's children, oldest first.
	 */
	List<String> children() {
		return this.steps.values()
			.stream()
			.filter((step) -> step.kind() == StepKind.CHILD)
			.sorted(Comparator.comparing((step) -> Objects.requireNonNull(step.child())))
			.map(Step::name)
			.toList();
	}

	/**
	 * The place of a step that is reached for the first time. One that a new version of
	 * the handler has put in between shares the place of the one before it.
	 */
	int nextSeq() {
		if (this.rolledBack) {
			return this.highestSeq + 1;
		}
		boolean between = this.highestSeq > this.last;
		return (between) ? Math.max(this.last, 1) : this.last + 1;
	}

	void add(Step step) {
		String value = step.value();
		this.addedBytes += (value != null) ? (long) Character.BYTES * value.length() : 0;
		put((this.addedBytes <= HeapShare.STEP_VALUES) ? step : step.withoutValue());
		this.reached.add(step.name());
		this.last = Math.max(this.last, step.seq());
		this.durable.afterRollback(this::forget);
	}

	private void put(Step step) {
		this.steps.put(step.name(), step);
		this.highestSeq = Math.max(this.highestSeq, step.seq());
	}

}
