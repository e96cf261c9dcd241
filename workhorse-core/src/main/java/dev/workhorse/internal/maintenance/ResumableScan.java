package dev.workhorse.internal.maintenance;

/**
 * A scan that takes several clean-ups to get through its rows, and whose position
 * {@link ScanPositions} keeps across restarts.
 */
interface ResumableScan {

	/**
	 * A name that differs for scans of different rows. Change it with the format of the
	 * position, because nodes of the previous release read the same positions.
	 */
	String name();

	/**
	 * Whether the last clean-up has stopped before the end of the rows.
	 */
	boolean isUnderWay();

	String position();

	void resumeAt(String position);

}
