package dev.workhorse.autoconfigure;

import java.time.Duration;

import dev.workhorse.runtime.Workhorse;

import org.springframework.context.SmartLifecycle;

/**
 * Serves callers until the web server has drained. A request that is under way can still
 * notify other nodes of its job and wait for the result.
 */
final class CallersLifecycle implements SmartLifecycle {

	/**
	 * Between Spring Boot's graceful shutdown (-1024) and its stop of the server (-2048).
	 */
	private static final int PHASE = DEFAULT_PHASE - 1536;

	private final Workhorse workhorse;

	private volatile boolean running;

	CallersLifecycle(Workhorse workhorse) {
		this.workhorse = workhorse;
	}

	@Override
	public void start() {
		// WorkhorseLifecycle starts everything
		this.running = true;
	}

	@Override
	public void stop() {
		// WorkhorseLifecycle has given the handlers their time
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
