package dev.workhorse.runtime;

import dev.workhorse.internal.loop.Loop;
import dev.workhorse.internal.maintenance.Maintenance;
import dev.workhorse.testsupport.Polling;

/**
 * Makes a started node clean up now, on its own thread and with its periodic checks.
 */
public final class CleanUps {

	private CleanUps() {
	}

	/**
	 * Wait for two rounds, because the first may have begun before the call.
	 * @return how many rounds the node has finished
	 */
	public static long runTwice(Workhorse node) {
		Loop loop = node.parts().loops().stream().filter(Maintenance.class::isInstance).findFirst().orElseThrow();
		long rounds = loop.rounds() + 2;
		return Polling.await("two clean-ups").until(() -> {
			loop.wake();
			return loop.rounds();
		}, (finished) -> finished >= rounds);
	}

}
