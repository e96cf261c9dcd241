package dev.workhorse.internal.operations.recovery;

import java.util.Arrays;

import dev.workhorse.operations.RecoveryObstacle;

/**
 * Maps the label that SQL returns to the {@link RecoveryObstacle} that prevents the retry
 * or redrive of one job. Bulk retries and redrives can get further labels. Those need no
 * mapping, because a bulk action simply skips such jobs.
 */
final class RecoveryObstacles {

	private RecoveryObstacles() {
	}

	static RecoveryObstacle of(String label) {
		return Arrays.stream(RecoveryObstacle.values())
			.filter((obstacle) -> obstacle.label().equals(label))
			.findFirst()
			.orElseThrow(() -> new IllegalStateException("Unknown obstacle to recovery: " + label));
	}

}
