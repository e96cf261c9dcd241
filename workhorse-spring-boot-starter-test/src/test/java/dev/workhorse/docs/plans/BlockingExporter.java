package dev.workhorse.docs.plans;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CountDownLatch;

import dev.workhorse.docs.plans.Plans.Export;
import dev.workhorse.handler.JobHandler;

/**
 * Keeps each export running until the test finishes it.
 */
class BlockingExporter {

	private final Deque<Call> calls = new ArrayDeque<>();

	private boolean blocking;

	@JobHandler
	void write(Export export) throws InterruptedException {
		begin(export.tenant()).await();
	}

	private synchronized CountDownLatch begin(String tenant) {
		if (!this.blocking) {
			return new CountDownLatch(0);
		}
		Call call = new Call(tenant, new CountDownLatch(1));
		this.calls.add(call);
		return call.end();
	}

	/**
	 * Return the tenant of each running export.
	 */
	synchronized List<String> running() {
		return this.calls.stream().map(Call::tenant).toList();
	}

	synchronized void block() {
		this.blocking = true;
	}

	synchronized void finishOldest() {
		this.calls.remove().end().countDown();
	}

	synchronized void finishAll() {
		this.blocking = false;
		while (!this.calls.isEmpty()) {
			finishOldest();
		}
	}

	private record Call(String tenant, CountDownLatch end) {
	}

}
