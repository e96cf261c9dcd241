package dev.workhorse.internal.operations.bulk;

/**
 * How many jobs a bulk action changes in one transaction. Tests make the slices small, so
 * that a few jobs are enough to need several transactions.
 */
public final class BulkSlices {

	/**
	 * How many jobs a bulk action changes in one transaction, unless a test sets another
	 * number.
	 */
	public static final int DEFAULT_JOBS_PER_SLICE = 200;

	private static volatile int jobsPerSlice = DEFAULT_JOBS_PER_SLICE;

	private BulkSlices() {
	}

	public static void setJobsPerSlice(int jobs) {
		jobsPerSlice = jobs;
	}

	static int jobsPerSlice() {
		return jobsPerSlice;
	}

}
