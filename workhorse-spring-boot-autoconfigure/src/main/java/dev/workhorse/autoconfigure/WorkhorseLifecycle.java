package dev.workhorse.autoconfigure;

import java.time.Duration;

import dev.workhorse.WorkhorseException;
import dev.workhorse.autoconfigure.internal.startup.StartupException;
import dev.workhorse.runtime.Workhorse;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.context.SmartLifecycle;

/**
 * Runs jobs in the default phase, which is the highest, so handlers can use the web
 * server and the connection pools until they have ended. The application's beans in that
 * phase stop earlier, and may await jobs or tell handlers to finish.
 * {@link CallersLifecycle} stops the rest.
 */
final class WorkhorseLifecycle implements SmartLifecycle, DisposableBean {

	private final Workhorse workhorse;

	private final Duration grace;

	WorkhorseLifecycle(Workhorse workhorse, Duration grace) {
		this.workhorse = workhorse;
		this.grace = grace;
	}

	@Override
	public void start() {
		try {
			this.workhorse.start();
		}
		catch (WorkhorseException ex) {
			throw StartupException.of(ex);
		}
	}

	// Stops on the calling thread, so the timeout of the phase does not apply.
	@Override
	public void stop() {
		this.workhorse.stopWorker(this.grace);
	}

	@Override
	public boolean isRunning() {
		return this.workhorse.isRunning();
	}

	// A context whose start failed half way destroys its beans without stopping them.
	@Override
	public void destroy() {
		this.workhorse.stop(this.grace);
	}

}
