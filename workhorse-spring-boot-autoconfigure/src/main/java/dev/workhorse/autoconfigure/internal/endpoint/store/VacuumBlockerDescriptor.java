package dev.workhorse.autoconfigure.internal.endpoint.store;

import java.time.Instant;

import dev.workhorse.operations.VacuumBlocker;

/**
 * The JSON form of a {@link VacuumBlocker}: something that keeps PostgreSQL's vacuum from
 * removing dead rows.
 *
 * @param kind the kind of blocker, such as a session
 * @param description a text that identifies the blocker
 * @param since when it began to block vacuum
 */
record VacuumBlockerDescriptor(String kind, String description, Instant since) {

	static VacuumBlockerDescriptor of(VacuumBlocker blocker) {
		return new VacuumBlockerDescriptor(blocker.kind(), blocker.description(), blocker.since());
	}

}
