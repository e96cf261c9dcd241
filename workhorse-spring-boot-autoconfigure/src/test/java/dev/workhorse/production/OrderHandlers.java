package dev.workhorse.production;

import java.util.List;
import java.util.concurrent.CountDownLatch;

import javax.sql.DataSource;

import dev.workhorse.ConcurrencyKey;
import dev.workhorse.JobType;
import dev.workhorse.Queue;
import dev.workhorse.docs.TenantInterceptor;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.handler.JobItem;

import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;

/**
 * Books orders and sends their letters. A node with {@code app.hang-at} stops there, so
 * that a test can kill it at the worst moment.
 */
class OrderHandlers {

	private final Ledger ledger;

	private final Queue queue;

	/** Stands in for another system, since no rollback takes its rows back. */
	private final JdbcTemplate post;

	private final List<String> hangAt;

	OrderHandlers(Ledger ledger, Queue queue, @Qualifier("reports") DataSource reports,
			@Value("${app.hang-at:}") List<String> hangAt) {
		this.ledger = ledger;
		this.queue = queue;
		this.post = new JdbcTemplate(reports);
		this.hangAt = hangAt;
	}

	@JobHandler(value = "order.book", transactional = true)
	void book(String order, JobContext job) throws InterruptedException {
		job.effect("charge", Integer.class, () -> send("charge " + order));
		this.ledger.add("booked " + order);
		this.queue.enqueue("order.confirm", order);
		reach("book " + order);
	}

	@JobHandler("order.confirm")
	@Transactional(readOnly = true, rollbackFor = Exception.class)
	void confirm(String order, JobContext job) throws InterruptedException {
		job.effect("letter", Integer.class, () -> send("letter " + order));
		reach("confirm " + order);
	}

	@JobHandler("entry.find")
	boolean find(long id) {
		return this.ledger.findById(id).isPresent();
	}

	@JobHandler(value = "entry.find-in-transaction", transactional = true)
	boolean findInTransaction(long id) {
		return find(id);
	}

	@JobHandler(value = "entry.add", transactional = true)
	String add(String text) {
		this.ledger.add(text);
		return text;
	}

	@JobHandler(transactional = true)
	void close(CloseBooks books) {
		this.ledger.add("closed " + books.month());
	}

	@JobHandler(value = "entry.add-all", batch = 10)
	void addAll(List<JobItem<String>> items) {
		for (JobItem<String> item : items) {
			ProductionApplication.asTenant(item.context().concurrencyKey(), () -> this.ledger.add(item.payload()));
		}
	}

	private int send(String text) {
		return this.post.update("insert into public.sent values (?)", TenantInterceptor.tenant.get() + " " + text);
	}

	private void reach(String point) throws InterruptedException {
		if (this.hangAt.contains(point)) {
			System.out.println("hangs at " + point);
			new CountDownLatch(1).await();
		}
	}

	@JobType("books.close")
	record CloseBooks(@ConcurrencyKey String tenant, String month) {
	}

}
