package dev.workhorse.internal.wakeup;

import java.util.Locale;

import dev.workhorse.internal.legacy.BlankHints;
import org.jspecify.annotations.Nullable;

/**
 * A message from one node to the others. It is sent as {@code <sender>:<kind> <queue>}.
 *
 * @param kind what has happened
 * @param queue the queue of {@link Kind#READY}, otherwise empty
 */
record Hint(Kind kind, String queue) {

	Hint(Kind kind) {
		this(kind, "");
	}

	/**
	 * Read a message.
	 * @return the hint, or {@code null} for a kind that a later release has added
	 */
	static @Nullable Hint parse(String message) {
		int space = message.indexOf(' ');
		String text = message.substring(space + 1);
		int colon = message.lastIndexOf(':', space);
		String label = (colon >= 0) ? message.substring(colon + 1, space) : BlankHints.kindOf(text);
		for (Kind kind : Kind.values()) {
			if (kind.label().equals(label)) {
				return (kind == Kind.READY) ? new Hint(kind, text) : new Hint(kind);
			}
		}
		return null;
	}

	String message(String sender) {
		String text = (this.kind == Kind.READY) ? this.queue : BlankHints.textOf(this.kind.label());
		return sender + ":" + this.kind.label() + " " + text;
	}

	void deliverTo(WakeUps.Listener listener) {
		switch (this.kind) {
			case READY -> listener.onReady(this.queue);
			case EVENTS -> listener.onEvent();
			case RECALL -> listener.onRecall();
			case SIGNAL -> listener.onSignal();
			case CHANGE -> listener.onChange();
			case ECHO -> {
				// its arrival is all that matters
			}
		}
	}

	/**
	 * The kinds of hints. Their names are sent to other nodes, so do not rename them.
	 */
	enum Kind {

		/** A queue has a job that is due. */
		READY,

		/** Events wait to be dispatched. */
		EVENTS,

		/** The sender tests whether it receives notifications. */
		ECHO,

		/** Nodes must release the jobs that they have claimed ahead. */
		RECALL,

		/** A job has received a signal and may be waiting for it. */
		SIGNAL,

		/** An idle store has something to poll for, such as a job for later. */
		CHANGE;

		String label() {
			return name().toLowerCase(Locale.ROOT);
		}

	}

}
