package dev.workhorse.internal.view;

import java.util.UUID;

import dev.workhorse.operations.PartPause;

/**
 * A stored {@link PartPause}, with an id that names it without revealing its key. The id
 * stays when the end of the pause changes.
 */
public interface ListedPause extends PartPause {

	UUID id();

	static UUID idOf(PartPause pause) {
		return ((ListedPause) pause).id();
	}

}
