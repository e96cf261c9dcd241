package dev.workhorse.autoconfigure;

import java.time.Duration;

import dev.workhorse.runtime.Workhorse;

import org.springframework.context.SmartLifecycle;

/**
 * Keeps Workhorse available to callers until the web server has finished its graceful
 * shutdown. A request that is still in progress can then notify other nodes of its job
 * and wait for the result.
 */
final class CallersLifecycle implements SmartLifecycle {

	/**
	 * A phase between Spring Boot's graceful shutdown ({@code DEFAULT_PHASE - 1024}) and
	 * the stop of its web server ({@code DEFAULT_PHASE - 2048}).
	 */
	private static final int PHASE = DEFAULT_PHASE - 1536;

	private final Workhorse workhorse;

	private volatile boolean running;

	CallersLifecycle(Workhorse workhorse) {
		this.workhorse = workhorse;
	}

	@Override
	public void start() {
		// Nothing to start here: WorkhorseLifecycle starts all of Workhorse.
		this.running = true;
	}

	@Override
	public void stop() {
		// No grace period is needed: WorkhorseLifecycle has already waited for the
		// running handlers.
		this.workhorse.stop(Duration.ZERO);
		this.running = false;
	}

	@Override
	public boolean isRunning() {
		return this.running;
	}

	@Override
	public int getPhase() {
		return PHASE;
	}

}
