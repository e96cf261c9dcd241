package dev.workhorse.handler;

/**
 * When the lines of {@link JobContext#log} are stored. Later releases may add constants.
 */
public enum KeepLog {

	/**
	 * Store the lines only with the error of a failed attempt. Other attempts store no
	 * lines.
	 */
	ON_FAILURE,

	/**
	 * Store the lines on failure, twice a second while the handler runs, and when the
	 * handler returns or waits. The job keeps the lines of the latest run that has logged
	 * any.
	 */
	ALWAYS

}
