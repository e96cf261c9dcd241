package dev.workhorse.autoconfigure.actuate;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.Idempotency;
import dev.workhorse.Queue;
import dev.workhorse.handler.EventMatch;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.handler.PermanentFailureException;
import dev.workhorse.internal.history.HistoryWriter;
import dev.workhorse.internal.view.DeadLetterFilter;
import dev.workhorse.internal.view.OperatorJobs;
import dev.workhorse.operations.Jobs;
import dev.workhorse.testsupport.Polling;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.util.ReflectionTestUtils;

/**
 * A shop in the middle of the day. Payments of some invoices were declined, the search
 * index is late, and the hour before is there to look at.
 */
@SpringBootConfiguration(proxyBeanMethods = false)
@EnableAutoConfiguration
class BusyShop {

	private static final int DECLINED = 17;

	private static final int INDEXED = 312;

	private static final CountDownLatch closing = new CountDownLatch(1);

	static void fill(ConfigurableApplicationContext shop) {
		Queue queue = shop.getBean(Queue.class);
		for (int i = 0; i < DECLINED; i++) {
			int invoice = 4711 + 5 * i;
			queue.enqueue("invoice.capture", new Invoice(invoice, new BigDecimal("129.50"), "Ada Lovelace"),
					EnqueueOptions.idempotency(Idempotency.key("invoice-" + invoice).scope("invoices"))
						.queue("billing")
						.tags("invoice:" + invoice, "eu")
						.maxAttempts(3));
		}
		for (int i = 0; i < INDEXED; i++) {
			queue.enqueue("search.index", i, EnqueueOptions.defaults().queue("search"));
		}
		UUID order = queue.enqueue("order.fulfil", Map.of("order", 7), EnqueueOptions.defaults().tags("order:7"));
		queue.enqueue("report.send", "monthly", EnqueueOptions.defaults().delay(Duration.ofHours(5)));
		OperatorJobs jobs = shop.getBean(OperatorJobs.class);
		// and the label of the order
		Polling.await("the failures")
			.until(() -> jobs.deadLetters(DeadLetterFilter.all(), null, 100).items(),
					(letters) -> letters.size() == DECLINED + 1);
		Polling.await("the order").until(() -> jobs.steps(order), (steps) -> steps.size() == 3);
		forgetHistoryOfSetUp(shop);
		shop.getBean(JdbcTemplate.class).execute("""
				update workhorse.job_run set run_at = run_at - interval '40 seconds' where state = 'ready';
				with earlier as materialized (
				  select job_id, (1 + 24 * random()) * interval '1 minute' as moved
				  from workhorse.job_outcome where state = 'failed'
				), job as (
				  update workhorse.job set created_at = created_at - moved from earlier where id = job_id
				), event as (
				  update workhorse.job_event set at = at - moved from earlier where job_event.job_id = earlier.job_id
				)
				update workhorse.job_outcome set finished_at = finished_at - moved, started_at = started_at - moved
				from earlier where job_outcome.job_id = earlier.job_id;
				with past as materialized (
				  select
				    date_trunc('minute', workhorse.clock()) - minute * interval '1 minute' as minute,
				    160 + 60 * sin(minute / 7.0) + 50 * random() as level
				  from generate_series(1, 60) as minute
				)
				insert into workhorse.activity (minute, queue, kind, count)
				select minute, queue, kind, share * level
				from past
				cross join (values
				  ('default', 'request.idempotency.accepted', 0.8), ('default', 'request.idempotency.replayed', 0.2),
				  ('billing', 'request.dedupe.created', 0.3), ('billing', 'request.dedupe.updated', 0.1),
				  ('search', 'request.debounce.accepted', 0.3), ('search', 'request.debounce.replaced', 0.2)
				) as usual (queue, kind, share)
				on conflict do nothing;
				""");
		PastFigures.store(shop.getBean(JdbcTemplate.class), "mail.send", 150, 80);
		PastFigures.store(shop.getBean(JdbcTemplate.class), "invoice.capture", 45, 300);
		PastFigures.store(shop.getBean(JdbcTemplate.class), "search.index", 40, 40);
		PastFigures.store(shop.getBean(JdbcTemplate.class), "label.print", 20, 120);
		shop.getBean(JdbcTemplate.class)
			.execute(
					"""
							update workhorse.type_history as history
							set accepted = accepted + dead.jobs, failed = dead.jobs, failed_attempts = dead.attempts,
							  errors = jsonb_build_object(dead.error, dead.attempts)
							from (
							  select
							    job.type, date_trunc('minute', finished_at) as at, error ->> 'type' as error,
							    count(*) as jobs, sum(attempt) as attempts
							  from workhorse.job_outcome join workhorse.job on job.id = job_id
							  where state = 'failed'
							  group by 1, 2, 3
							) as dead
							where (history.minutes, history.type, history.at) = (1, dead.type, dead.at);
							insert into workhorse.activity (minute, queue, kind, count)
							select
							  at, case type when 'invoice.capture' then 'billing' when 'search.index' then 'search' else 'default' end,
							  'attempt.succeeded', sum(succeeded)
							from workhorse.type_history
							where minutes = 1
							group by 1, 2
							on conflict do nothing""");
	}

	/**
	 * The set-up enqueues and fails its jobs within seconds, on a cold JVM. The charts
	 * would show that as a spike, so let the node store its counts now, and delete them.
	 */
	private static void forgetHistoryOfSetUp(ConfigurableApplicationContext shop) {
		JdbcTemplate jdbc = shop.getBean(JdbcTemplate.class);
		Object activity = ReflectionTestUtils.getField(shop.getBean(Jobs.class), "activity");
		HistoryWriter history = (HistoryWriter) ReflectionTestUtils.getField(activity, "history");
		Polling.await("the counts of all failures").until(() -> {
			history.store();
			return jdbc.queryForObject("select sum(failed) from workhorse.type_history", Integer.class) == DECLINED + 1;
		});
		jdbc.update("delete from workhorse.type_history");
	}

	@JobHandler(value = "invoice.capture", retryPolicy = "fixed:PT0.01S")
	void capture(Invoice invoice) {
		throw new PaymentDeclined("limit exceeded");
	}

	@JobHandler("search.index")
	void index(int product) throws InterruptedException {
		closing.await();
	}

	@JobHandler("order.fulfil")
	void fulfil(Map<String, Object> order, JobContext job) {
		job.checkpoint("reserve", String.class, () -> "shelf 4");
		job.invokeChild("label", "label.print", order);
		job.awaitEvent("payment", EventMatch.of("order.paid"), String.class, Duration.ofDays(3));
	}

	@JobHandler("label.print")
	void print(Map<String, Object> order) {
		throw new PermanentFailureException("The printer is out of paper");
	}

	record Invoice(int invoiceId, BigDecimal amount, String customer) {

	}

	static final class PaymentDeclined extends RuntimeException {

		PaymentDeclined(String message) {
			super(message);
		}

	}

}
