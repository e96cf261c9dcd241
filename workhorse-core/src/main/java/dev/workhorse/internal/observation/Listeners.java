package dev.workhorse.internal.observation;

import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

import dev.workhorse.observation.WorkhorseListener;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notifies all listeners of a job store, and logs their exceptions instead of propagating
 * them.
 */
public final class Listeners {

	private static final Logger logger = LoggerFactory.getLogger(Listeners.class);

	private final List<WorkhorseListener> listeners;

	private final Repeats failureLogThrottle = new Repeats();

	public Listeners(List<WorkhorseListener> listeners) {
		this.listeners = List.copyOf(listeners);
	}

	/**
	 * Return a copy that notifies the given listener before the others.
	 */
	public Listeners with(WorkhorseListener first) {
		return new Listeners(Stream.concat(Stream.of(first), this.listeners.stream()).toList());
	}

	/**
	 * Notify the listeners that this node has recovered a job of the given type whose
	 * lease had expired.
	 */
	public void tellAttemptLost(String type) {
		tellAttemptFailure((listener) -> listener.onAttemptLost(type));
	}

	/**
	 * Notify only those listeners that implement {@link AttemptFailureListener}.
	 */
	public void tellAttemptFailure(Consumer<AttemptFailureListener> event) {
		tell((listener) -> {
			if (listener instanceof AttemptFailureListener interested) {
				event.accept(interested);
			}
		});
	}

	/**
	 * Notify each listener. An exception from one listener affects neither the other
	 * listeners nor the caller.
	 */
	public void tell(Consumer<WorkhorseListener> event) {
		for (WorkhorseListener listener : this.listeners) {
			try {
				event.accept(listener);
			}
			catch (Throwable ex) {
				// Catch everything, including errors and Kotlin's undeclared checked
				// exceptions. The event has already happened, so the caller must not see
				// a failure.
				if (ex instanceof InterruptedException) {
					Thread.currentThread().interrupt();
				}
				String name = listener.getClass().getName();
				if (this.failureLogThrottle.count(name + ex.getClass().getName()) == 0) {
					logger.warn("A listener failed (logged once an hour): {}", name, LoggedError.of(ex));
				}
			}
		}
	}

}
