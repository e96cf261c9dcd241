package dev.workhorse.internal.wakeup;

import java.time.Duration;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import dev.workhorse.internal.legacy.BlankHints;
import org.jspecify.annotations.Nullable;

/**
 * A message from one node to the others. It is sent as {@code <sender>:<kind> <queue>}. A
 * known age follows the sender as {@code +<milliseconds>}, where earlier releases ignore
 * it.
 *
 * @param kind what has happened
 * @param queue the queue of {@link Kind#READY}, otherwise empty
 * @param age how long the job of {@link Kind#READY} has been due at most
 */
record Hint(Kind kind, String queue, Duration age) {

	private static final Pattern AGE = Pattern.compile("[^ +]*\\+(\\d{1,9}):");

	Hint(Kind kind) {
		this(kind, "");
	}

	Hint(Kind kind, String queue) {
		this(kind, queue, WakeUps.ANY_AGE);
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
				return (kind == Kind.READY) ? new Hint(kind, text, ageOf(message)) : new Hint(kind);
			}
		}
		return null;
	}

	private static Duration ageOf(String message) {
		Matcher age = AGE.matcher(message);
		return (age.lookingAt()) ? Duration.ofMillis(Long.parseLong(age.group(1))) : WakeUps.ANY_AGE;
	}

	String message(String sender) {
		String text = (this.kind == Kind.READY) ? this.queue : BlankHints.textOf(this.kind.label());
		String knownAge = (this.age.compareTo(WakeUps.ANY_AGE) < 0) ? "+" + this.age.toMillis() : "";
		return sender + knownAge + ":" + this.kind.label() + " " + text;
	}

	void deliverTo(WakeUps.Listener listener) {
		switch (this.kind) {
			case READY -> listener.onReadyElsewhere(this.queue, this.age);
			case HURRY -> listener.onHurry();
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

		/** A caller waits, so nodes must follow the earlier hints at once. */
		HURRY,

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
