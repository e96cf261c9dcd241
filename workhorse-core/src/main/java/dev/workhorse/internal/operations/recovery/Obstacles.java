package dev.workhorse.internal.operations.recovery;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;

import dev.workhorse.operations.RecoveryObstacle;
import org.jspecify.annotations.Nullable;

/**
 * Reads the obstacle that a retry or a redrive has met.
 */
final class Obstacles {

	private Obstacles() {
	}

	static @Nullable RecoveryObstacle read(ResultSet row) throws SQLException {
		String label = row.getString("obstacle");
		if (label == null) {
			return null;
		}
		return Arrays.stream(RecoveryObstacle.values())
			.filter((obstacle) -> obstacle.label().equals(label))
			.findFirst()
			.orElseThrow(() -> new IllegalStateException("Unknown obstacle to recovery: " + label));
	}

}
