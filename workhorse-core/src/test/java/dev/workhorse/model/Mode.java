package dev.workhorse.model;

/** The ways in which a request can use a key. */
enum Mode {

	ENQUEUE, IDEMPOTENT, WHILE_UNFINISHED, THROTTLE, DEBOUNCE, FOLLOW_UP, INVOKE, DEDUPE, LATEST, THROTTLE_SLOT,
	DEBOUNCE_SLOT;

	boolean usesConductor() {
		return switch (this) {
			case ENQUEUE, IDEMPOTENT, WHILE_UNFINISHED, THROTTLE, DEBOUNCE, FOLLOW_UP -> false;
			case INVOKE, DEDUPE, LATEST, THROTTLE_SLOT, DEBOUNCE_SLOT -> true;
		};
	}

	boolean hasKey() {
		return this != ENQUEUE && this != INVOKE;
	}

	boolean debounces() {
		return this == DEBOUNCE || this == FOLLOW_UP;
	}

	boolean dedupes() {
		return this == DEDUPE || this == LATEST;
	}

	/** Whether newer content replaces older content. */
	boolean replaces() {
		return debounces() || dedupes() || this == DEBOUNCE_SLOT;
	}

	/**
	 * Whether recovery holds the key again, and is refused once a newer job has taken it.
	 */
	boolean passesKeyOn() {
		return replaces() || this == WHILE_UNFINISHED;
	}

	/** Whether a job waits for every handler of the key's earlier jobs. */
	boolean isExclusive() {
		return follows() || this == WHILE_UNFINISHED;
	}

	/** Whether the last request always runs, and only after the one before it. */
	boolean follows() {
		return this == FOLLOW_UP || this == LATEST;
	}

}
