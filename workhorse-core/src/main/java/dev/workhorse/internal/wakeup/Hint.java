package dev.workhorse.internal.wakeup;

/**
 * A message from one node to the others.
 */
sealed interface Hint {

	String text();

	void deliverTo(WakeUps.Listener listener);

	static Hint parse(String text) {
		for (Notice notice : Notice.values()) {
			if (notice.text().equals(text)) {
				return notice;
			}
		}
		return new Ready(text);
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
	 * The hints that name no queue, with their texts on the wire. A node reads any text
	 * that it does not know as a queue name. These are blank, which no queue name is, so
	 * older releases ignore new ones.
	 */
	enum Notice implements Hint {

		/** Events wait to be dispatched. */
		EVENTS(""),

		/** The sender tests whether it receives notifications. */
		ECHO(" "),

		/** Nodes must release the jobs that they have claimed ahead. */
		RECALL("  "),

		/** A job has received a signal and may be waiting for it. */
		SIGNAL("\t"),

		/** An idle store has something to poll for, such as a job for later. */
		CHANGE("\n");

		private final String text;

		Notice(String text) {
			this.text = text;
		}

		@Override
		public String text() {
			return this.text;
		}

		@Override
		public void deliverTo(WakeUps.Listener listener) {
			switch (this) {
				case EVENTS -> listener.onEvent();
				case RECALL -> listener.onRecall();
				case SIGNAL -> listener.onSignal();
				case CHANGE -> listener.onChange();
				case ECHO -> {
					// its arrival is all that matters
				}
			}
		}

	}

}
