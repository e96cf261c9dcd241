package dev.workhorse.handler;

/**
 * When the lines of {@link JobContext#log} are stored. Later releases may add constants.
 */
public enum KeepLog {

	/** Only with the error of a failed attempt. Other attempts write nothing. */
	ON_FAILURE,

	/**
	 * Also twice a second while the handler runs, and when it returns or waits. The job
	 * keeps the lines of the latest run that has logged any.
	 */
	ALWAYS

}
