package dev.workhorse.internal.operations.bulk;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * The lists of jobs that a count keeps until it is complete. They are in the database,
 * because they can be long, and because another node may continue the count. Each is
 * stored like a bulk action, so that maintenance removes those of an abandoned count.
 */
enum CountList {

	/**
	 * The selected jobs that may have related jobs. Only these need to be reordered, and
	 * only these have side effects.
	 */
	LINKED,

	/**
	 * The related jobs that a retry reruns, or an erasure cancels.
	 */
	RELATIVES,

	/**
	 * The jobs that the search has found, but that do not match exactly.
	 */
	LOOKALIKES,

	/**
	 * The jobs of an erasure whose id, event id or key equals the search text.
	 */
	NAMED;

	UUID idFor(UUID actionId) {
		return UUID.nameUUIDFromBytes((actionId + name()).getBytes(StandardCharsets.UTF_8));
	}

	static List<UUID> idsFor(UUID actionId) {
		return Stream.of(values()).map((list) -> list.idFor(actionId)).toList();
	}

}
