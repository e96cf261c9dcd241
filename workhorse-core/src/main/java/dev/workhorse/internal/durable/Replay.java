package dev.workhorse.internal.durable;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.workhorse.handler.StepMismatchException;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.transaction.RollbackWatch;
import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.RowMapper;
import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * How far one run, which is one call of the handler's method, has come through the steps
 * of its job. It stops a run that would give a stored answer to something that did not
 * ask for it. The order of steps never chooses a value.
 */
final class Replay {

	private static final SqlStatement FIND_UNRESUMED_WAIT = SqlStatement.load(Replay.class, "find-unresumed-wait.sql");

	private static final SqlStatement FIND_AWAITED_CHILDREN = SqlStatement.load(Replay.class,
			"find-awaited-children.sql");

	private final DurableExecution durable;

	private final UUID jobId;

	private final StepRecord storedSteps;

	private final Halts halts;

	private final RollbackWatch rollbacks = new RollbackWatch();

	/** The steps that have answered in this run, outside a rolled-back transaction. */
	private final Set<String> answered = new HashSet<>();

	/**
	 * The stored waits that this run has reached, and the children that it has awaited.
	 */
	private final Set<String> reachedWaits = new HashSet<>();

	/** The highest position of a stored step that this run has reached. */
	private int position;

	private boolean mayTakeNewSteps;

	private volatile @Nullable String lastPassedWait;

	Replay(DurableExecution durable, UUID jobId, StepRecord storedSteps, Halts halts) {
		this.durable = durable;
		this.jobId = jobId;
		this.storedSteps = storedSteps;
		this.halts = halts;
	}

	void beginRun() {
		this.answered.clear();
		this.position = 0;
	}

	/**
	 * Note that the handler has reached a stored step, and refuse to answer it twice.
	 */
	void reach(Step step) {
		refuseIfAnswered(step.name());
		pass(step);
		if (step.kind().isWait()) {
			this.reachedWaits.add(step.name());
		}
	}

	private void refuseIfAnswered(String name) {
		if (this.answered.contains(name)) {
			throw this.halts.halt(new StepMismatchException(("Job %s reached the step '%s' twice, and would get its "
					+ "first answer again. In a loop, add the round to the name, for a signal too. Otherwise, keep the "
					+ "answer in a variable")
				.formatted(this.jobId, name)));
		}
	}

	/**
	 * Note that the handler has come to the place of a stored row.
	 */
	void pass(Step step) {
		this.position = Math.max(this.position, step.seq());
	}

	/**
	 * Note that a step has given the handler its answer. A transaction that is tried
	 * again may reach its steps again.
	 */
	void onAnswered(Step step) {
		String name = step.name();
		this.answered.add(name);
		this.rollbacks.afterRollback(() -> this.answered.remove(name));
		if (step.kind().isWait()) {
			this.lastPassedWait = name;
		}
	}

	void onChildrenAwaited(Collection<String> names) {
		this.reachedWaits.addAll(names);
	}

	void allowStepsInAnyOrder() {
		this.mayTakeNewSteps = true;
	}

	/**
	 * Hold the job if it has woken from a wait that this run has not reached. What the
	 * wait has received, such as an approval, was meant for the stored steps.
	 */
	void checkNewStep(String name) {
		if (this.mayTakeNewSteps) {
			return;
		}
		if (this.storedSteps.hasWaitOtherThan(this.reachedWaits)) {
			for (Hold hold : query(FIND_UNRESUMED_WAIT, (row, index) -> Hold.atNewStep(name, row.getString("name"),
					row.getBoolean("of_earlier_release")))) {
				if (!this.reachedWaits.contains(hold.unreachedWait())) {
					throw this.halts.hold(hold);
				}
			}
		}
		this.mayTakeNewSteps = true;
	}

	/**
	 * Whether an earlier run has been further than this one has come.
	 */
	boolean isBehindEarlierRun() {
		if (this.position < this.storedSteps.highestSeqOfEarlierRuns()) {
			return true;
		}
		// Children have no position.
		Collection<String> children = this.storedSteps.childNames();
		return !children.isEmpty() && !(this.answered.containsAll(children)
				&& this.reachedWaits.containsAll(query(FIND_AWAITED_CHILDREN, (row, index) -> row.getString("name"))));
	}

	private <T> List<T> query(SqlStatement statement, RowMapper<T> mapper) {
		return this.durable.transaction()
			.onConfirmedPrimary()
			.query(statement, new MapSqlParameterSource("job_id", this.jobId), mapper);
	}

	/**
	 * Tell {@code find-unresumed-wait.sql} that the next attempt is a plain retry.
	 */
	void addToErrorJson(ObjectNode stored) {
		String wait = this.lastPassedWait;
		if (wait != null) {
			stored.put("passedWait", wait);
		}
	}

}
