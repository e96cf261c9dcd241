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
			tell((listener) -> listener.onReady(queue, Lead.ANYWHERE));
		}
	}

	/**
	 * Jobs are due. They are offered to this node first, because a notification costs a
	 * statement, and a claim on every other node.
	 * @param queue their queue
	 * @param types the type of each
	 */
	public void ready(String queue, List<String> types, Lead lead) {
		offer(queue, types, lead, (listener) -> listener.onReady(queue, lead));
	}

	public void ready(String queue, List<String> types) {
		ready(queue, types, Lead.ANYWHERE);
	}

	/**
	 * A job has made room in a limited queue. As with new jobs, this node goes first.
	 * @param key its concurrency key, {@code null} if only the whole queue has a limit
	 */
	public void freed(String queue, UUID jobId, @Nullable String key) {
		if (key != null) {
			offer(queue, List.of(), Lead.behind(jobId), (listener) -> listener.onFreed(queue, key));
		}
		else {
			ready(queue, List.of(), Lead.IN_LINE);
		}
	}

	private void offer(String queue, List<String> types, Lead lead, Consumer<Listener> newsForThisNode) {
		Consumer<Lead> passOn = (all) -> tell(Channel.class::isInstance, (listener) -> listener.onReady(queue, all));
		boolean taken = this.listeners.stream().anyMatch((listener) -> listener.offer(queue, types, lead, passOn));
		tell((listener) -> !(listener instanceof Channel), newsForThisNode);
		if (!taken) {
			passOn.accept(lead);
		}
	}

	/**
	 * Jobs were cancelled, purged or erased while they may have held up their keys.
	 */
	public void removed(Lead lead) {
		tell((listener) -> listener.onRemoved(lead));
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
		 */
		default void onReady(String queue, Lead lead) {
		}

		/**
		 * Another node has told all nodes of a job that is due, and is not urgent.
		 */
		default void onReadyElsewhere(String queue, Lead lead) {
			onReady(queue, lead);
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
		default boolean offer(String queue, List<String> types, Lead lead, Consumer<Lead> passOn) {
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
			onReady(queue, Lead.ANYWHERE);
		}

		/**
		 * Jobs are gone that may have held up their keys, in any queue. The next poll is
		 * soon enough to look.
		 */
		default void onRemoved(Lead lead) {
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
