package dev.workhorse.internal.durable;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.function.BooleanSupplier;

import dev.workhorse.PrintableText;
import dev.workhorse.handler.LeaseLostException;
import dev.workhorse.handler.PermanentFailureException;
import dev.workhorse.internal.durable.Effect.Outcome;
import dev.workhorse.internal.sql.DatabaseFailure;
import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.transaction.BoundTransactions;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Stores the effects of one attempt. A handler never gets past an effect that is not
 * stored: it waits, or gives way if its own transaction may be the obstacle. If the
 * attempt ends meanwhile, the effect is stored together with that end.
 */
public final class AttemptEffects {

	private static final Logger logger = LoggerFactory.getLogger(AttemptEffects.class);

	private final DurableExecution durable;

	private final Lease lease;

	private final BooleanSupplier isOver;

	private final Queue<Effect> unstored = new ConcurrentLinkedQueue<>();

	private volatile @Nullable GivingWay givingWay;

	/** How many of the unstored effects wait only because there is one connection. */
	private int deferred;

	AttemptEffects(DurableExecution durable, Lease lease, BooleanSupplier isOver) {
		this.durable = durable;
		this.lease = lease;
		this.isOver = isOver;
	}

	/**
	 * Store an effect whose work is done.
	 * @throws LeaseLostException if the attempt has ended
	 */
	void store(Effect effect) {
		this.unstored.add(effect);
		boolean holdsConnection = BoundTransactions.isAnyKnown();
		if (holdsConnection && this.durable.effectWriter().hasOneConnection()) {
			// the handler's rollback would take it back
			this.deferred++;
			return;
		}
		if (holdsConnection || !storeOnThisThread(effect)) {
			await(effect, holdsConnection || this.durable.isManual());
		}
		this.unstored.remove(effect);
	}

	private boolean storeOnThisThread(Effect effect) {
		try {
			return this.durable.transaction()
				.write("store a step", (session) -> effect.store(session.jdbc())) == Outcome.STORED;
		}
		catch (RuntimeException ex) {
			logger.debug("Could not store an effect; retrying on the worker's connections", ex);
			return false;
		}
	}

	private void await(Effect effect, boolean mayGiveWay) {
		try {
			Outcome outcome = this.durable.effectWriter().store(effect, this.isOver, (obstacle) -> {
				this.durable.warnings().effectHeldUp(effect.what(), this.lease.jobId(), mayGiveWay, obstacle);
				if (mayGiveWay) {
					throw giveWay(effect);
				}
			});
			if (outcome != Outcome.STORED) {
				throw new LeaseLostException(effect.what());
			}
		}
		catch (ExecutionException ex) {
			this.unstored.remove(effect);
			throw unstorable(effect.what(), DatabaseFailure.cause(ex), ex);
		}
	}

	private GivingWay giveWay(Effect effect) {
		GivingWay exit = new GivingWay(PrintableText.of(effect.what()));
		this.givingWay = exit;
		if (TransactionSynchronizationManager.isSynchronizationActive()) {
			TransactionSynchronizationManager.registerSynchronization(exit);
		}
		return exit;
	}

	static PermanentFailureException unstorable(String what, @Nullable String reason, Exception cause) {
		return new PermanentFailureException(("The value of %s cannot be stored, so a retry would repeat its work; "
				+ "return a smaller or simpler value, such as an id. %s")
			.formatted(what, reason), cause);
	}

	/**
	 * Whether the handler had to leave, so that its job runs again in the same attempt.
	 */
	public boolean hasGivenWay() {
		return this.givingWay != null;
	}

	/**
	 * Stop a handler that had to leave, but has gone on.
	 */
	public void leaveIfGivingWay() {
		GivingWay exit = this.givingWay;
		if (exit != null) {
			throw exit;
		}
	}

	/**
	 * After a crash in a rolled-back test, store the effects that a worker would have
	 * stored by then. The one that was being stored stays lost.
	 */
	public void storeDeferred() {
		this.unstored.stream().limit(this.deferred).forEach(this::storeOnThisThread);
	}

	public boolean areStored() {
		return this.unstored.isEmpty();
	}

	/**
	 * Store the missing effects in the transaction that records the attempt's end. They
	 * still count as missing, because that transaction may roll back.
	 * @return whether that end may be recorded
	 */
	public boolean storeWithEnd(SchemaJdbc jdbc) {
		return this.unstored.stream().allMatch((effect) -> effect.store(jdbc) == Outcome.STORED);
	}

}
