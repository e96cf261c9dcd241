package dev.workhorse.internal.durable;

import java.io.IOException;
import java.sql.Types;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.WeakHashMap;
import java.util.stream.Stream;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.workhorse.handler.LeaseLostException;
import dev.workhorse.internal.api.PrintableText;
import dev.workhorse.internal.observation.Causes;
import dev.workhorse.internal.sql.DisplayText;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.transaction.BoundTransactions;
import dev.workhorse.internal.transaction.RollbackWatch;
import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Keeps the failures of checkpoints and effects that a handler has moved past, so that it
 * takes the same path in each run. A step may be tried several times, and each failed try
 * is a row beside the step's value. The handler's thread calls this class, except that a
 * timeout describes its error on another.
 */
public final class FailedSteps {

	private static final SqlStatement COMMIT_FAILURE = SqlStatement.load(FailedSteps.class, "commit-failure.sql");

	/** Stands between the step's name and the number of its try in the name of a row. */
	private static final char SEPARATOR = '\u001f';

	private final DurableExecution durable;

	private final AttemptSteps steps;

	private final RollbackWatch rollbacks = new RollbackWatch();

	private final Map<String, Integer> passedTriesByStep = new HashMap<>();

	/** Weak, because an import can catch more exceptions than fit into the heap. */
	private final Map<Throwable, String> rowsByException = new WeakHashMap<>();

	/** The failure that the handler has been given since its last step. */
	private volatile @Nullable FailedTry latest;

	private boolean hasReplayed;

	FailedSteps(DurableExecution durable, AttemptSteps steps) {
		this.durable = durable;
		this.steps = steps;
	}

	void beginRun() {
		this.passedTriesByStep.clear();
		this.latest = null;
	}

	/**
	 * Return the stored failure of a step's next try.
	 * @return the exception for the step to throw, {@code null} if that try has none
	 */
	@Nullable Exception replayNextTry(String step) {
		FailedTry last = this.latest;
		boolean followsLast = last != null && last.step.equals(step);
		String row = rowName(step, passedTries(step) + ((followsLast) ? 2 : 1));
		Step stored = this.steps.storedSteps().findFailure(row);
		if (stored == null) {
			return null;
		}
		this.steps.rules().moveOn();
		this.steps.rules().replay().pass(stored);
		Exception copy = read(step, stored);
		remember(copy, row);
		onThrown(new FailedTry(step, row, null));
		return copy;
	}

	private Exception read(String step, Step stored) {
		if (!this.hasReplayed) {
			this.hasReplayed = true;
			this.steps.log(("The step '%s' throws its stored failure without running its work. Retrying the job runs "
					+ "such a step again only if the handler has ended with that exception, or with one that it caused")
				.formatted(step));
		}
		try {
			return this.durable.exceptions()
				.read(Objects.requireNonNull(this.steps.loadValue(stored)), (missing) -> this.steps.log(("The stored "
						+ "failure of step '%s' lacks its %s. If the handler needs that, catch the exception inside the "
						+ "work, and return a value")
					.formatted(step, missing)));
		}
		catch (IOException ex) {
			throw this.steps.rules().halts().hold(Hold.atUnreadableFailure(step, ex));
		}
	}

	/**
	 * Note that a step's work has thrown.
	 * @param inBrokenTransaction whether it began in a transaction that cannot commit
	 */
	void onWorkFailed(String step, Exception exception, boolean inBrokenTransaction) {
		FailedTry failed = new FailedTry(step, rowName(step, passedTries(step) + 1), exception);
		failed.inBrokenTransaction = inBrokenTransaction;
		onThrown(failed);
	}

	// A transaction that is tried again must meet the failures that it had moved past
	// again. The one that has ended it is used up.
	private void onThrown(FailedTry failed) {
		this.latest = failed;
		failed.couldStillCommit = !BoundTransactions.isRefusedByParticipant();
		this.rollbacks.afterRollback(() -> {
			failed.inBrokenTransaction = false;
			failed.couldStillCommit = false;
			if (failed.passed) {
				this.passedTriesByStep.merge(failed.step, -1, Integer::sum);
			}
		});
	}

	/**
	 * Note that the handler takes a step or emits. If the work of its last step has
	 * thrown, store that exception first, where no rollback removes it.
	 */
	void moveOn() {
		FailedTry failed = this.latest;
		if (failed == null) {
			return;
		}
		if (this.steps.hasLostJobOwnership()) {
			// The work may only have been interrupted, by a timeout or a shutdown.
			throw new LeaseLostException("the failure of step '%s'".formatted(failed.step));
		}
		requireUsableTransaction(failed);
		Exception exception = failed.unstored;
		if (exception != null) {
			store(failed.step, failed.row, write(failed, exception), exception);
			failed.unstored = null;
		}
		failed.passed = true;
		this.passedTriesByStep.merge(failed.step, 1, Integer::sum);
		this.latest = null;
	}

	private void requireUsableTransaction(FailedTry failed) {
		// All later work would fail in the same way, and the retry would skip it.
		if (failed.inBrokenTransaction) {
			throw refuse(failed, "an earlier failure has broken its transaction. Give work that may fail a "
					+ "transaction of its own");
		}
		// The stored failure would take the same way in each attempt.
		if (failed.couldStillCommit && BoundTransactions.isRefusedByParticipant()) {
			throw refuse(failed, "its exception has left a @Transactional method, which has marked the transaction as "
					+ "rollback-only. Catch it in that method, or name it in noRollbackFor");
		}
	}

	private String write(FailedTry failed, Exception exception) {
		try {
			return this.durable.exceptions().write(exception);
		}
		catch (IOException ex) {
			throw refuse(failed,
					"its exception cannot be stored. Catch it inside the work, and return a value. " + ex.getMessage());
		}
	}

	private Halt refuse(FailedTry failed, String reason) {
		String message = "The handler cannot go on after the step '%s', because %s".formatted(failed.step, reason);
		return this.steps.rules().halts().halt(new IllegalStateException(PrintableText.of(message), failed.unstored));
	}

	/**
	 * Store the failure of one try, as an effect is stored.
	 */
	void store(String step, String row, String json, Exception exception) {
		Step failure = Step.failure(row, this.steps.storedSteps().nextSeq(), json);
		MapSqlParameterSource values = failure.values(this.steps.scope().lease(), String.class)
			.addValue("value", DisplayText.of(json), Types.VARCHAR)
			.addValue("failure_of", step);
		Effect effect = new Effect("the failure of step '%s'".formatted(step), COMMIT_FAILURE, values, null);
		this.steps.runUnderLease(() -> this.steps.effects().store(effect));
		this.steps.storedSteps().addEffect(failure, this.steps.effects().areAllStored());
		remember(exception, row);
	}

	private int passedTries(String step) {
		return this.passedTriesByStep.getOrDefault(step, 0);
	}

	static String rowName(String step, int number) {
		return step + SEPARATOR + number;
	}

	synchronized void remember(Exception exception, String row) {
		this.rowsByException.put(exception, row);
	}

	/**
	 * The rows of the stored failures that an error is, wraps or has suppressed.
	 */
	private synchronized List<String> rowsIn(Throwable error) {
		if (this.rowsByException.isEmpty()) {
			return List.of();
		}
		return Causes.of(error)
			.stream()
			.flatMap((cause) -> Stream.concat(Stream.of(cause), Stream.of(cause.getSuppressed())))
			.map(this.rowsByException::get)
			.filter(Objects::nonNull)
			.toList();
	}

	/**
	 * Whether each further attempt would end with this error too, because it comes from a
	 * stored failure, and no work has failed since.
	 */
	public boolean isFinal(Throwable error) {
		FailedTry last = this.latest;
		return (last == null || last.unstored == null) && !rowsIn(error).isEmpty();
	}

	/**
	 * Tell {@code restart-waits.sql} which steps an operator's retry must run again.
	 */
	void addToErrorJson(Throwable error, ObjectNode stored) {
		rowsIn(error).forEach((row) -> stored.withArrayProperty("fatalSteps").add(row));
	}

	private static final class FailedTry {

		private final String step;

		private final String row;

		/** The exception of the work, until it is stored. */
		private volatile @Nullable Exception unstored;

		/** Whether the handler has taken another step since. */
		private boolean passed;

		/**
		 * Whether the work began in a transaction that cannot commit, and is still open.
		 */
		private boolean inBrokenTransaction;

		/**
		 * Whether the step has thrown in a transaction that no participant had refused.
		 */
		private boolean couldStillCommit;

		FailedTry(String step, String row, @Nullable Exception unstored) {
			this.step = step;
			this.row = row;
			this.unstored = unstored;
		}

	}

}
