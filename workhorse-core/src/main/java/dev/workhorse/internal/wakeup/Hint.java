package dev.workhorse.internal.wakeup;

import java.util.stream.Stream;

/**
 * A message from one node to the others. Its text is shared with earlier releases: the
 * name of a queue, or a blank text, which no queue can have.
 */
sealed interface Hint {

	/** Announces events. */
	Hint EVENTS = new Events();

	/** Tests the connection that listens. */
	Hint ECHO = new Echo();

	/** Asks nodes to release the jobs that they have claimed ahead. */
	Hint RECALL = new Recall();

	/** Announces a signal. */
	Hint SIGNAL = new Signal();

	/** Ends the rest of an idle store. */
	Hint CHANGE = new Change();

	String text();

	void deliverTo(WakeUps.Listener listener);

	static Hint parse(String text) {
		return Stream.of(EVENTS, CHANGE, ECHO, RECALL, SIGNAL)
			.filter((hint) -> hint.text().equals(text))
			.findFirst()
			.orElseGet(() -> new Ready(text));
	}

	/**
	 * A queue has a job that is due.
	 *
	 * @param queue the queue
	 */
	record Ready(String queue) implements Hint {

		@Override
		public String text() {
			return this.queue;
		}

		@Override
		public void deliverTo(WakeUps.Listener listener) {
			listener.onReady(this.queue);
		}

	}

	/**
	 * Events wait to be dispatched.
	 */
	record Events() implements Hint {

		@Override
		public String text() {
			return "";
		}

		@Override
		public void deliverTo(WakeUps.Listener listener) {
			listener.onEvent();
		}

	}

	/**
	 * Jobs that are claimed ahead must not begin before they are claimed again.
	 */
	record Recall() implements Hint {

		@Override
		public String text() {
			return "  ";
		}

		@Override
		public void deliverTo(WakeUps.Listener listener) {
			listener.onRecall();
		}

	}

	/**
	 * A job has received a signal and may be waiting for it.
	 */
	record Signal() implements Hint {

		@Override
		public String text() {
			return "\t";
		}

		@Override
		public void deliverTo(WakeUps.Listener listener) {
			listener.onSignal();
		}

	}

	/**
	 * The sender tests whether it receives notifications. Other nodes ignore it.
	 */
	record Echo() implements Hint {

		@Override
		public String text() {
			return " ";
		}

		@Override
		public void deliverTo(WakeUps.Listener listener) {
		}

	}

	/**
	 * A store has changed in a way that polling finds, such as by a job for later.
	 */
	record Change() implements Hint {

		@Override
		public String text() {
			return "\n";
		}

		@Override
		public void deliverTo(WakeUps.Listener listener) {
			listener.onChange();
		}

	}

}
