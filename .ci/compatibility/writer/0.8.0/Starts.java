package dev.workhorse.released;

import dev.workhorse.internal.operations.start.JobStarts;
import dev.workhorse.runtime.Workhorse;

/**
 * Finds the {@link JobStarts} of a node of this release.
 */
final class Starts {

	private Starts() {
	}

	static JobStarts of(Workhorse node) {
		return JobStarts.of(node);
	}

}
