package dev.workhorse.internal.wakeup;

import java.time.Duration;
import java.util.Locale;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.workhorse.internal.legacy.BlankHints;
import org.jspecify.annotations.Nullable;

/**
 * A message from one node to the others. It is sent as
 * {@code <sender><lead>:<kind> <queue>}, so earlier releases take the lead for a part of
 * the sender. The lead is {@code !} if it is urgent or else {@code +}, the age in
 * milliseconds, and a comma before each predecessor. Without one, it is
 * {@link Lead#ANYWHERE}.
 *
 * @param kind what has happened
 * @param queue the queue of {@link Kind#READY}, otherwise empty
 * @param lead the lead of {@link Kind#READY} and {@link Kind#REMOVED}
 */
record Hint(Kind kind, String queue, Lead lead) {

	private static final Pattern LEAD = Pattern
		.compile("[^ !+]*([!+])(\\d{1,9})((?:,\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12})*):");

	Hint(Kind kind) {
		this(kind, "");
	}

	Hint(Kind kind, String queue) {
		this(kind, queue, Lead.ANYWHERE);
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
				return new Hint(kind, (kind == Kind.READY) ? text : "", leadOf(message));
			}
		}
		return null;
	}

	private static Lead leadOf(String message) {
		Matcher lead = LEAD.matcher(message);
		if (!lead.lookingAt()) {
			return Lead.ANYWHERE;
		}
		return new Lead(Duration.ofMillis(Long.parseLong(lead.group(2))),
				Stream.of(lead.group(3).split(",")).skip(1).map(UUID::fromString).toList(), lead.group(1).equals("!"));
	}

	String message(String sender) {
		String text = (this.kind == Kind.READY) ? this.queue : BlankHints.textOf(this.kind.label());
		return sender + leadText() + ":" + this.kind.label() + " " + text;
	}

	private String leadText() {
		if (this.lead.equals(Lead.ANYWHERE)) {
			return "";
		}
		return ((this.lead.urgent()) ? "!" : "+") + this.lead.age().toMillis()
				+ this.lead.predecessors().stream().map((jobId) -> "," + jobId).collect(Collectors.joining());
	}

	/**
	 * Whether it may wait for others, so that one notification tells of them all.
	 */
	boolean mayWait() {
		return (this.kind == Kind.READY && !this.lead.urgent()) || this.kind == Kind.REMOVED;
	}

	void deliverTo(WakeUps.Listener listener) {
		switch (this.kind) {
			case READY -> {
				if (this.lead.urgent()) {
					listener.onReady(this.queue, this.lead);
				}
				else {
					listener.onReadyElsewhere(this.queue, this.lead);
				}
			}
			case REMOVED -> listener.onRemoved(this.lead);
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

		/** Jobs are gone that may have held up their keys. */
		REMOVED,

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
