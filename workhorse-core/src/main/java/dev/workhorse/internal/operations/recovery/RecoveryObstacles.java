package dev.workhorse.internal.operations.recovery;

import java.util.Arrays;

import dev.workhorse.operations.RecoveryObstacle;

/**
 * Names the obstacle that a retry or a redrive by id has met. Bulk recovery has further
 * obstacles, and only skips their jobs.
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
