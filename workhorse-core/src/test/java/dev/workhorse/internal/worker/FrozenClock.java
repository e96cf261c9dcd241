package dev.workhorse.internal.worker;

import java.util.function.Supplier;

import dev.workhorse.internal.loop.NodeClock;

/**
 * Stops the node's clock for tests of times that are shorter than a stall of the machine.
 */
public final class FrozenClock {

	private FrozenClock() {
	}

	/**
	 * Run a scenario in which only its own moves of the clock make time pass.
	 */
	public static <T> T during(Supplier<T> scenario) {
		NodeClock.freeze();
		try {
			return scenario.get();
		}
		finally {
			NodeClock.thaw();
		}
	}

}
