package dev.workhorse.runtime;

import java.util.List;
import java.util.concurrent.ScheduledThreadPoolExecutor;

import dev.workhorse.internal.loop.Loop;
import dev.workhorse.internal.worker.lease.Heartbeat;

/**
 * Makes a started node do now what it would do after a time.
 */
public final class Timers {

	private Timers() {
	}

	/**
	 * Let the running handlers time out.
	 */
	public static void timeOut(Workhorse node) {
		ScheduledThreadPoolExecutor timer = (ScheduledThreadPoolExecutor) node.parts().timer();
		List.copyOf(timer.getQueue()).stream().filter(timer::remove).forEach(Runnable::run);
	}

	public static void heartbeat(Workhorse node) {
		node.parts().loops().stream().filter(Heartbeat.class::isInstance).forEach(Loop::wake);
	}

}
