package dev.workhorse.released;

import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.operations.start.JobStarts;
import dev.workhorse.runtime.Workhorse;

/**
 * Finds the {@link JobStarts} of a node. The writers of the dumps of 0.7.0 and 0.8.0 have
 * their own version of this class.
 */
final class Starts {

	private Starts() {
	}

	static JobStarts of(Workhorse node) {
		return Internals.of(node).jobStarts();
	}

}
