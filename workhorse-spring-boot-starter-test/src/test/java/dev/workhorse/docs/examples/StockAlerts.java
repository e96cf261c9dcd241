package dev.workhorse.docs.examples;

import java.time.Duration;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueResult;
import dev.workhorse.Queue;
import dev.workhorse.Throttle;
import dev.workhorse.docs.examples.Outside.Mails;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobHandler;

import org.springframework.stereotype.Component;

@Component
class StockAlerts {

	private final Queue queue;

	private final Mails mails;

	StockAlerts(Queue queue, Mails mails) {
		this.queue = queue;
		this.mails = mails;
	}

	// tag::throttle[]
	EnqueueResult stockIsLow(String product) {
		Throttle hourly = Throttle.key(product, Duration.ofHours(1)).scope("stock-alert");
		return this.queue.enqueueWithResult("stock.alert", product, EnqueueOptions.throttle(hourly));
	}

	@JobHandler("stock.alert")
	void alert(String product, JobContext job) {
		this.mails.send(job.jobId(), "Please reorder " + product);
	}
	// end::throttle[]

}
