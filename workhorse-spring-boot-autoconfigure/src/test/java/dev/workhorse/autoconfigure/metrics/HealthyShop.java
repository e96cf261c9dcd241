package dev.workhorse.autoconfigure.metrics;

import java.net.ConnectException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.HandlerRetention;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.RetryLaterException;
import dev.workhorse.recurring.Recurrence;
import dev.workhorse.runtime.SteppedWorkers;
import dev.workhorse.runtime.WorkhorseBuilder;

/**
 * A correct application with every kind of intended wait. Its payloads are numbers, and
 * of most types every fiftieth job fails once.
 */
final class HealthyShop {

	static final int MAILS_A_MINUTE = 12;

	private static final Duration MINUTE = Duration.ofMinutes(1);

	private static final Duration HOUR = Duration.ofHours(1);

	private final Map<String, Integer> finished = new ConcurrentHashMap<>();

	private final SteppedWorkers workers;

	private volatile CountDownLatch stocktaking = new CountDownLatch(0);

	private volatile JobContext stockRun;

	HealthyShop(SteppedWorkers workers) {
		this.workers = workers;
	}

	WorkhorseBuilder release(WorkhorseBuilder builder) {
		return builder.retention(HOUR, HOUR, HOUR)
			.limitRate("mail", MAILS_A_MINUTE, MINUTE)
			.limitRatePerKey("hooks", 2, MINUTE)
			.ordered("ledger")
			.handler(flaky("mail"))
			.handler(flaky("hook"))
			.handler(flaky("booking"))
			.handler(flaky("parcel"))
			.handler(flaky("newsletter").retention(new HandlerRetention(MINUTE, null, null)))
			.handler(HandlerDefinition
				.ofBatch("index", Integer.class, 10, (items) -> items.forEach((item) -> finish("index")))
				.linger(MINUTE))
			.handler(counted("trial", (number, job) -> job.sleep("trial", Duration.ofDays(2))))
			.handler(counted("order", this::fulfil))
			.handler(counted("export", this::pollBySleeping))
			.handler(counted("import", this::pollByPostponing))
			.handler(counted("stock", this::countStock).recurring(Recurrence.every(HOUR.multipliedBy(2))))
			.handler(counted("invoices", (none, job) -> job.sleep("grace", HOUR.multipliedBy(6)))
				.recurring(Recurrence.cron("0 0 3 2 * *").zone("UTC")));
	}

	private void fulfil(Integer number, JobContext job) {
		job.awaitSignal("approval", Boolean.class, Duration.ofDays(3));
		job.invokeChild("ship", "parcel", number);
		job.awaitChild("ship", Integer.class);
	}

	private void pollBySleeping(Integer number, JobContext job) {
		for (int round = 0; round < 5; round++) {
			job.sleep("poll " + round, MINUTE);
		}
	}

	private void pollByPostponing(Integer number, JobContext job) {
		if (job.postponements() < 10) {
			throw RetryLaterException.withoutAttempt("Not yet", Duration.ofSeconds(10));
		}
	}

	private void countStock(Integer none, JobContext job) throws Exception {
		CountDownLatch end = this.stocktaking;
		if (end.getCount() > 0) {
			this.stockRun = job;
			this.workers.blockIn(() -> end.await(1, TimeUnit.HOURS));
		}
	}

	/**
	 * Make the next run of the schedule last until {@link #endStocktaking()}.
	 */
	void beginStocktaking() {
		this.stocktaking = new CountDownLatch(1);
	}

	void reportProgress(int shelf) {
		this.stockRun.progress(shelf);
	}

	void endStocktaking() {
		this.stocktaking.countDown();
	}

	/**
	 * How many jobs of each type have come to their end.
	 */
	Map<String, Integer> finished() {
		return Map.copyOf(this.finished);
	}

	private HandlerDefinition flaky(String type) {
		return counted(type, (number, job) -> {
			if (number % 50 == 0 && job.attempt() == 1) {
				throw new ConnectException("Connection refused");
			}
		});
	}

	private HandlerDefinition counted(String type, Work work) {
		return HandlerDefinition.of(type, Integer.class, (number, job) -> {
			work.run(number, job);
			finish(type);
			return number;
		});
	}

	private void finish(String type) {
		this.finished.merge(type, 1, Integer::sum);
	}

	private interface Work {

		void run(Integer number, JobContext job) throws Exception;

	}

}
