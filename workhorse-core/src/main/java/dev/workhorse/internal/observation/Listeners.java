package dev.workhorse.internal.observation;

import java.util.List;
import java.util.function.Consumer;

import dev.workhorse.observation.WorkhorseListener;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * All listeners of a job store.
 */
public final class Listeners {

	private static final Logger logger = LoggerFactory.getLogger(Listeners.class);

	private final List<WorkhorseListener> listeners;

	private final Repeats failures = new Repeats();

	public Listeners(List<WorkhorseListener> listeners) {
		this.listeners = List.copyOf(listeners);
	}

	public void tellAttemptLost(String type) {
		tellAttemptFailure((listener) -> listener.onAttemptLost(type));
	}

	public void tellAttemptFailure(Consumer<AttemptFailureListener> event) {
		tell((listener) -> {
			if (listener instanceof AttemptFailureListener interested) {
				event.accept(interested);
			}
		});
	}

	/**
	 * Tell each listener what happened; one that throws hurts nobody else.
	 */
	public void tell(Consumer<WorkhorseListener> event) {
		for (WorkhorseListener listener : this.listeners) {
			try {
				event.accept(listener);
			}
			catch (Throwable ex) {
				// also what Kotlin may throw without declaring it, and any error: what
				// the listener is told of has happened, and its caller has to know
				if (ex instanceof InterruptedException) {
					Thread.currentThread().interrupt();
				}
				String name = listener.getClass().getName();
				if (this.failures.count(name + ex.getClass().getName()) == 0) {
					logger.warn("A listener failed (logged once an hour): {}", name, ex);
				}
			}
		}
	}

}
