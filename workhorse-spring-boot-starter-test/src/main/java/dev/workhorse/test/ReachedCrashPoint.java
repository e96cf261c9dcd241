package dev.workhorse.test;

import java.util.List;

/**
 * A crash point: a place at which a crash test can kill a handler.
 *
 * @param jobType the type of its job
 * @param handler the handler of that job, such as its method
 * @param kind the kind of place
 * @param event what happens there, such as "after the insert"
 * @param line the application's line, as in " at Billing.java:21", or empty
 */
record ReachedCrashPoint(String jobType, String handler, Kind kind, String event, String line) {

	/**
	 * Return a value that identifies this point across the runs of a test. Names that the
	 * application chooses are left out, because they may contain generated ids.
	 */
	List<Object> identityAcrossRuns() {
		return List.of(this.jobType, this.kind, (this.kind == Kind.NAMED) ? "" : this.event, this.line);
	}

	/**
	 * Describe this point for a failure message. If the line is unknown, name the
	 * handler, so that the reader can find the code.
	 */
	String describe() {
		return (this.line.isEmpty()) ? "%s (%s)".formatted(this, this.handler) : toString();
	}

	@Override
	public String toString() {
		return "'%s' %s%s".formatted(this.jobType, this.event, this.line);
	}

	/**
	 * The kinds of crash points.
	 */
	enum Kind {

		/**
		 * A crash point that every run of the test passes: a commit, a SQL statement of
		 * the application, or the end of the handler.
		 */
		FIXED,

		/**
		 * A place at which a crash test can kill a handler, and whose name the
		 * application chooses: the end of a named step of the handler, or a point that a
		 * test double has added with {@link CrashPoint}.
		 */
		NAMED,

		/**
		 * A SQL statement of Workhorse itself. Such a point may be missing in a later
		 * run, because Workhorse needs fewer statements once its caches are warm.
		 */
		INTERNAL

	}

}
