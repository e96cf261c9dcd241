package dev.workhorse.autoconfigure.internal.endpoint.store;

import java.time.Instant;

import dev.workhorse.operations.VacuumBlocker;

/**
 * The JSON form of a {@link VacuumBlocker}.
 *
 * @param kind what holds vacuum back
 * @param description what identifies it
 * @param since since when it holds vacuum back
 */
record VacuumBlockerDescriptor(String kind, String description, Instant since) {

	static VacuumBlockerDescriptor of(VacuumBlocker blocker) {
		return new VacuumBlockerDescriptor(blocker.kind(), blocker.description(), blocker.since());
	}

}
