package dev.workhorse.failures;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.handler.KeepLog;

/**
 * Handlers that catch the failure of a step, take another step, and wait.
 */
class CatchingHandlers {

	final Map<String, Call> calls = new ConcurrentHashMap<>();

	@JobHandler(value = "plain", keepLog = KeepLog.ALWAYS, maxAttempts = 1)
	void plain(String id, JobContext job) {
		catchAndWait(this.calls.get(id), job);
	}

	@JobHandler(value = "transactional", transactional = true, keepLog = KeepLog.ALWAYS, maxAttempts = 2)
	void transactional(String id, JobContext job) {
		catchAndWait(this.calls.get(id), job);
	}

	private void catchAndWait(Call call, JobContext job) {
		try {
			if (call.effect) {
				job.effect("call", Object.class, call::run);
			}
			else {
				job.checkpoint("call", Object.class, call::run);
			}
		}
		catch (Exception ex) {
			call.caught.add(ex);
		}
		job.effect("fallback", String.class, () -> "done");
		job.sleep("pause", Duration.ZERO);
	}

	static final class Call {

		final AtomicInteger runs = new AtomicInteger();

		final List<Exception> caught = new CopyOnWriteArrayList<>();

		private final boolean effect;

		private final Callable<?> work;

		Call(boolean effect, Callable<?> work) {
			this.effect = effect;
			this.work = work;
		}

		private Object run() throws Exception {
			this.runs.incrementAndGet();
			return this.work.call();
		}

	}

}
