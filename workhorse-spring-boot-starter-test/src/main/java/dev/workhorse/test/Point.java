package dev.workhorse.test;

import java.util.List;

/**
 * A place at which a handler can die.
 *
 * @param jobType the type of its job
 * @param handler the handler of that job, such as its method
 * @param kind the kind of place
 * @param event what happens there, such as "after the insert"
 * @param line the application's line, as in " at Billing.java:21", or empty
 */
record Point(String jobType, String handler, Kind kind, String event, String line) {

	/**
	 * Identify the place across the runs of a test. Names that the application chooses
	 * are left out, because they may contain generated ids.
	 */
	List<Object> identity() {
		return List.of(this.jobType, this.kind, (this.kind == Kind.NAMED) ? "" : this.event, this.line);
	}

	/**
	 * Describe the place for a failure. Without a line, only the handler leads to the
	 * code.
	 */
	String describe() {
		return (this.line.isEmpty()) ? "%s (%s)".formatted(this, this.handler) : toString();
	}

	@Override
	public String toString() {
		return "'%s' %s%s".formatted(this.jobType, this.event, this.line);
	}

	/**
	 * The kinds of points.
	 */
	enum Kind {

		/** A commit, a statement of the application, or the end of the handler. */
		FIXED,

		/** The work of a step, or a point that a fake has added. */
		NAMED,

		/**
		 * A statement of Workhorse, which needs fewer of them once its caches are warm.
		 */
		INTERNAL

	}

}
