package dev.workhorse.shop;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

import dev.workhorse.event.DurableEventListener;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.handler.JobItem;
import dev.workhorse.handler.PermanentFailureException;
import dev.workhorse.recurring.Recurring;
import dev.workhorse.workflow.Workflows;

import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

@Component
@Transactional
class ShopHandlers {

	private final AtomicBoolean refundsWork = new AtomicBoolean();

	private final Bookings bookings;

	private final Workflows workflows;

	ShopHandlers(Bookings bookings, Workflows workflows) {
		this.bookings = bookings;
		this.workflows = workflows;
	}

	@JobHandler("book")
	String book(Orders.Note note) {
		return this.bookings.add(note.subject(), note.text());
	}

	@JobHandler(value = "receipt", event = "order.paid", transactional = true)
	void sendReceipt(String order) {
		this.bookings.add(order, "receipt");
	}

	@DurableEventListener
	void reserve(Orders.Paid paid) {
		this.bookings.add(paid.order(), "reserved");
	}

	@JobHandler("report")
	@Recurring(cron = "0 0 0 1 1 *")
	void report() {
		this.bookings.add("report", Tenants.CURRENT.get());
	}

	@JobHandler("fulfil")
	String fulfil(String order, JobContext job) {
		job.checkpoint("charge", String.class, () -> this.bookings.add(order, "charged"));
		job.sleep("pack", Duration.ofMillis(10));
		job.invokeChild("ship", "book", new Orders.Note(order, "shipped"));
		String shipped = job.awaitChild("ship", String.class);
		String verdict = job.awaitSignal("delivery", String.class, Duration.ofHours(1));
		return this.bookings.add(order, shipped + " and " + verdict);
	}

	@JobHandler(value = "import.row", batch = 10, linger = "20ms")
	void importRows(List<JobItem<Orders.Note>> rows) {
		rows.forEach((row) -> row.succeed(book(row.payload())));
	}

	@JobHandler(value = "import.done", transactional = true)
	void sumUp(String file, JobContext job) {
		this.bookings.add(file, this.workflows.prerequisites(job.jobId()).count() + " rows");
	}

	@JobHandler("refund")
	void refund(String order) {
		this.bookings.add(order, "refunded");
		if (!this.refundsWork.getAndSet(true)) {
			throw new PermanentFailureException("The bank is closed");
		}
	}

	@JobHandler("thread")
	String describeThread() {
		return Thread.currentThread().toString();
	}

}
