package dev.workhorse.internal.accept;

import java.util.function.Function;

import dev.workhorse.internal.transaction.Session;
import dev.workhorse.internal.wakeup.FreeSlot;
import org.jspecify.annotations.Nullable;

import org.springframework.dao.DataAccessException;

/**
 * Lets one request claim its own job for this node's worker, which saves a statement.
 * Closing it starts the job, if one was claimed.
 */
final class DirectStart implements AutoCloseable {

	private final Function<FreeSlot.NewJob, @Nullable FreeSlot> lender;

	private @Nullable Runnable start;

	DirectStart(Function<FreeSlot.NewJob, @Nullable FreeSlot> lender) {
		this.lender = lender;
	}

	/**
	 * For a request whose job is not complete with its insert.
	 */
	static DirectStart never() {
		return new DirectStart((job) -> null);
	}

	/**
	 * Insert a job, with a free slot if it may start at once.
	 * @param insert runs the statement, and is given the slot or {@code null}
	 * @return what it has inserted, {@code null} if the key is held
	 */
	@Nullable NewRun insert(Session session, JobRequest request, Insert insert) {
		// In a transaction, the job could still be changed or taken back after its claim.
		FreeSlot slot = (request.mayStartAtOnce() && session.isAutoCommit())
				? this.lender.apply(new FreeSlot.NewJob(request.id(), request.definition(), request.traceContext()))
				: null;
		if (slot == null) {
			return insert.run(null);
		}
		NewRun run = run(insert, slot);
		FreeSlot.Claim claim = (run != null) ? run.claim() : null;
		if (claim != null) {
			this.start = () -> slot.start(claim);
		}
		else {
			slot.giveBack();
		}
		return run;
	}

	private static @Nullable NewRun run(Insert insert, FreeSlot slot) {
		try {
			return insert.run(slot);
		}
		catch (RuntimeException | Error ex) {
			if (ex instanceof DataAccessException failure && Session.isLockTimeout(failure)) {
				slot.giveBack();
			}
			else {
				slot.giveBackInDoubt();
			}
			throw ex;
		}
	}

	@Override
	public void close() {
		Runnable claimed = this.start;
		this.start = null;
		if (claimed != null) {
			claimed.run();
		}
	}

	/**
	 * The statement that accepts one request.
	 */
	@FunctionalInterface
	interface Insert {

		@Nullable NewRun run(@Nullable FreeSlot slot);

	}

	/**
	 * The run of a job that was just inserted.
	 *
	 * @param waited whether the insert had to wait for another transaction
	 * @param claim its claim, {@code null} if it waits for a worker
	 */
	record NewRun(boolean waited, FreeSlot.@Nullable Claim claim) {

	}

}
