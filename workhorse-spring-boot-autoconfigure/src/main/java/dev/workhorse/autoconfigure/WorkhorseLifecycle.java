package dev.workhorse.autoconfigure;

import java.time.Duration;

import dev.workhorse.WorkhorseException;
import dev.workhorse.autoconfigure.internal.startup.StartupException;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.runtime.Workhorse;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.context.SmartLifecycle;

/**
 * Starts and stops the worker with the application context. It uses the default lifecycle
 * phase, which starts last and stops first, so handlers can use the web server and the
 * connection pools until they have ended. The application's own beans in the same phase
 * stop before the worker, so they can still await jobs or tell handlers to finish.
 * {@link CallersLifecycle} stops the rest of Workhorse later.
 */
final class WorkhorseLifecycle implements SmartLifecycle, DisposableBean {

	private final Workhorse workhorse;

	private final Duration shutdownGrace;

	private final HandlerSetupChecks checks;

	WorkhorseLifecycle(Workhorse workhorse, Duration shutdownGrace, HandlerSetupChecks checks) {
		this.workhorse = workhorse;
		this.shutdownGrace = shutdownGrace;
		this.checks = checks;
	}

	@Override
	public void start() {
		try {
			this.workhorse.start();
		}
		catch (WorkhorseException ex) {
			throw StartupException.of(ex);
		}
		this.checks.warnOfUnregisteredBeans(this.workhorse);
	}

	// Stops synchronously on the calling thread, so
	// spring.lifecycle.timeout-per-shutdown-phase does not cut the grace period short.
	@Override
	public void stop() {
		Internals.of(this.workhorse).stopWorker(this.shutdownGrace);
	}

	@Override
	public boolean isRunning() {
		return Internals.of(this.workhorse).isRunning();
	}

	// If the startup fails halfway, Spring destroys the beans without calling stop(), so
	// stop here as well.
	@Override
	public void destroy() {
		this.workhorse.stop(this.shutdownGrace);
	}

}
