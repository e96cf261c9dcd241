package dev.workhorse.model;

/** A job's place in its queue. It is a range where the contract leaves a choice. */
record Place(long earliest, long latest) {

	static final Place ANY = new Place(0, Time.NEVER);

	static Place at(long time) {
		return new Place(time, time);
	}

	/** A window starts once its key is locked, which is at any time within the step. */
	static Place atEndOfWindow(long time) {
		return new Place(Time.nextTick(time) - Time.TICK, Time.nextTick(time) - 1);
	}

	Place or(long time) {
		return new Place(Math.min(this.earliest, time), Math.max(this.latest, time));
	}

	boolean isBefore(Place other) {
		return this.latest < other.earliest;
	}

}
