package dev.workhorse.internal.durable;

import java.lang.reflect.Type;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import dev.workhorse.PrintableText;
import dev.workhorse.handler.LeaseLostException;
import dev.workhorse.internal.transaction.BoundTransactions;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the effects of one attempt. An effect that cannot be stored at once is late: the
 * handler goes on, because its own transaction may be in the way, and the attempt stores
 * the effect before its result.
 */
final class AttemptEffects {

	private static final Logger logger = LoggerFactory.getLogger(AttemptEffects.class);

	private static final Duration PATIENCE = Duration.ofSeconds(2);

	private final DurableExecution durable;

	private final Lease lease;

	private final List<Late> late = new ArrayList<>();

	AttemptEffects(DurableExecution durable, Lease lease) {
		this.durable = durable;
		this.lease = lease;
	}

	/**
	 * Store an effect whose work is done.
	 * @return whether it is stored; otherwise it is late
	 * @throws LeaseLostException if the attempt has lost its lease
	 */
	boolean store(Step effect, Type type) {
		if (!BoundTransactions.isAnyKnown()) {
			return storeOnThisThread(effect, type);
		}
		EffectWriter writer = this.durable.effectWriter();
		Future<Boolean> writing = (writer != null) ? writer.store(effect.values(this.lease, type)) : null;
		if (writing != null && await(writing, effect)) {
			return true;
		}
		this.late.add(new Late(effect, type, writing));
		return false;
	}

	private boolean storeOnThisThread(Step effect, Type type) {
		try {
			this.durable.storeCheckpoint(this.lease, effect, type);
			return true;
		}
		catch (LeaseLostException ex) {
			throw ex;
		}
		catch (RuntimeException ex) {
			// the database may be back before the handler ends
			this.late.add(new Late(effect, type, null));
			throw ex;
		}
	}

	private boolean await(Future<Boolean> writing, Step effect) {
		try {
			if (!writing.get(PATIENCE.toNanos(), TimeUnit.NANOSECONDS)) {
				throw new LeaseLostException("effect '%s'".formatted(effect.name()));
			}
			return true;
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			return false;
		}
		catch (ExecutionException | TimeoutException ex) {
			logger.warn("Effect '{}' of job {} is not stored after {} s, because the worker has no free connection or "
					+ "the job is locked; retrying while the handler goes on. If this repeats, enlarge the pool that "
					+ "the worker uses", PrintableText.of(effect.name()), this.lease.jobId(), PATIENCE.toSeconds());
			return false;
		}
	}

	/**
	 * Store the late effects on this thread, in its transaction if it has one. They stay
	 * late, because that transaction may roll back.
	 */
	void storeLate() {
		this.late.forEach((each) -> this.durable.storeCheckpoint(this.lease, each.effect(), each.type()));
	}

	/**
	 * End the tries in the background, and make a last one.
	 * @param committed whether {@link #storeLate()} has been committed
	 */
	void finish(boolean committed) {
		this.late.forEach(Late::cancel);
		try {
			if (!committed) {
				storeLate();
			}
		}
		catch (RuntimeException ex) {
			logger.warn("Could not store an effect of job {}, so its work may run again: {}", this.lease.jobId(),
					ex.getMessage());
		}
		this.late.clear();
	}

	private record Late(Step effect, Type type, @Nullable Future<Boolean> writing) {

		void cancel() {
			if (this.writing != null) {
				this.writing.cancel(false);
			}
		}

	}

}
