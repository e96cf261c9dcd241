package dev.workhorse.internal.wakeup;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

/**
 * Passes on that a queue has work: to the workers of this process at once, and to the
 * other nodes by a notification. Only ever a hint; polling finds what a hint misses.
 */
public final class WakeUps {

	/** The age of a job that may have been due for any time. */
	public static final Duration ANY_AGE = Duration.ofDays(1);

	private final List<Listener> listeners = new CopyOnWriteArrayList<>();

	/**
	 * Add a listener.
	 * @param listener the listener
	 */
	public void addListener(Listener listener) {
		this.listeners.add(listener);
	}

	/**
	 * Remove a listener.
	 * @param listener the listener
	 */
	public void removeListener(Listener listener) {
		this.listeners.remove(listener);
	}

	/**
	 * A job was accepted and committed.
	 * @param queue its queue
	 * @param delayMillis how long until it is due, 0 for at once
	 */
	public void accepted(String queue, long delayMillis) {
		if (delayMillis > 0) {
			scheduled(Duration.ofMillis(delayMillis));
		}
		else {
			tell((listener) -> listener.onReady(queue, ANY_AGE));
		}
	}

	/**
	 * Jobs are due. They are offered to this node first, because a notification costs a
	 * statement, and a claim on every other node.
	 * @param queue their queue
	 * @param types the type of each
	 * @param age how long they have been due at most
	 */
	public void ready(String queue, List<String> types, Duration age) {
		offer(queue, types, (listener) -> listener.onReady(queue, age));
	}

	public void ready(String queue, List<String> types) {
		ready(queue, types, ANY_AGE);
	}

	/**
	 * A job has made room in a limited queue. As with new jobs, this node goes first.
	 * @param key its concurrency key, {@code null} if only the whole queue has a limit
	 */
	public void freed(String queue, @Nullable String key) {
		offer(queue, List.of(), (key != null) ? (listener) -> listener.onFreed(queue, key)
				: (listener) -> listener.onReady(queue, Duration.ZERO));
	}

	private void offer(String queue, List<String> types, Consumer<Listener> news) {
		Runnable passOn = () -> tell(Channel.class::isInstance, (listener) -> listener.onReady(queue, ANY_AGE));
		boolean taken = this.listeners.stream().anyMatch((listener) -> listener.offer(queue, types, passOn));
		tell((listener) -> !(taken && listener instanceof Channel), news);
	}

	/**
	 * Ask this node's worker for a slot in which a new job can start at once.
	 * @return the slot, {@code null} if there is none
	 */
	public @Nullable FreeSlot borrowSlot(FreeSlot.NewJob job) {
		for (Listener lender : this.listeners) {
			FreeSlot slot = lender.lendSlot(job);
			if (slot != null) {
				// no hint will say that this store is in use
				tell((listener) -> !(listener instanceof Channel), Listener::onChange);
				return slot;
			}
		}
		return null;
	}

	/**
	 * Wake this node's promoter after the given delay.
	 * @param delay the time until a job is due or its wait may be over
	 */
	public void scheduled(Duration delay) {
		tell((listener) -> listener.onScheduled(delay));
	}

	/**
	 * Notify all listeners of a committed change.
	 */
	public void tell(Consumer<Listener> news) {
		this.listeners.forEach(news);
	}

	/**
	 * Pass on to the workers of this process what another node has said.
	 * @param receiver received it, and is not notified
	 */
	void received(Listener receiver, Consumer<Listener> news) {
		tell((listener) -> listener != receiver, news);
	}

	private void tell(Predicate<Listener> audience, Consumer<Listener> news) {
		this.listeners.stream().filter(audience).forEach(news);
	}

	/**
	 * Notified that there is, or will be, work.
	 */
	public interface Listener {

		/**
		 * One of several stores has changed, and must be polled at the regular interval.
		 */
		default void onChange() {
		}

		/**
		 * A queue has a job that is due.
		 * @param queue the queue
		 * @param age how long it has been due at most, which tells how far back to look
		 */
		default void onReady(String queue, Duration age) {
		}

		/**
		 * Another node has told all nodes of a job that is due.
		 */
		default void onReadyElsewhere(String queue, Duration age) {
			onReady(queue, age);
		}

		/**
		 * A caller may be waiting for a job that another node has just told of.
		 */
		default void onHurry() {
		}

		/**
		 * Offer jobs that are due. {@link #onReady} or {@link #onFreed} follows in any
		 * case.
		 * @param queue their queue
		 * @param types the type of each, none for jobs that a limit has held back
		 * @param passOn notifies the other nodes, if it turns out that they are needed
		 * @return whether the listener expects to start them at once
		 */
		default boolean offer(String queue, List<String> types, Runnable passOn) {
			return false;
		}

		/**
		 * Lend a slot to the request for a job.
		 * @return the slot, {@code null} for none
		 */
		default @Nullable FreeSlot lendSlot(FreeSlot.NewJob job) {
			return null;
		}

		/**
		 * Another job of a limited queue may run.
		 * @param queue the queue
		 * @param key the concurrency key that has capacity again
		 */
		default void onFreed(String queue, String key) {
			onReady(queue, ANY_AGE);
		}

		/**
		 * A job will be due.
		 * @param delay how long until then
		 */
		default void onScheduled(Duration delay) {
		}

		/**
		 * A running execution was superseded.
		 * @param jobId the execution
		 */
		default void onSuperseded(UUID jobId) {
		}

		/**
		 * Somebody asked for a running job to be cancelled.
		 * @param jobId the job
		 * @param interrupt whether its thread is to be interrupted
		 */
		default void onCancelRequested(UUID jobId, boolean interrupt) {
		}

		/**
		 * A claimed job was erased, which has ended its attempt.
		 * @param jobId the job
		 */
		default void onErased(UUID jobId) {
		}

		/**
		 * An operator has paused, purged or cancelled jobs that may be claimed ahead.
		 */
		default void onRecall() {
		}

		/**
		 * An event waits to be dispatched.
		 */
		default void onEvent() {
		}

		/**
		 * A job has received a signal, which may make it due.
		 */
		default void onSignal() {
			onScheduled(Duration.ZERO);
		}

		/**
		 * This node has recorded the end of a job that a dependent or callback watches.
		 */
		default void onWatchedEnd(UUID jobId) {
		}

		/**
		 * A caller on this node has begun to wait for the result of a job.
		 */
		default void onAwaited(UUID jobId) {
		}

		/**
		 * A pause or a breaker has changed. As for a signal, the promoters of all nodes
		 * must look.
		 */
		default void onPauseChange() {
			onSignal();
		}

		/**
		 * Links are due for a check. As for a signal, the promoter of any node must look.
		 */
		default void onLinks() {
			onSignal();
		}

	}

}
