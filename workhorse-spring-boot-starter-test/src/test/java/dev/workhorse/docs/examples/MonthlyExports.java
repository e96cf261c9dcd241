package dev.workhorse.docs.examples;

import java.time.YearMonth;
import java.util.UUID;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.Queue;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.handler.PermanentFailureException;

import org.springframework.stereotype.Component;

@Component
class MonthlyExports {

	private final Queue queue;

	private final Outside outside;

	MonthlyExports(Queue queue, Outside outside) {
		this.queue = queue;
		this.outside = outside;
	}

	// tag::export[]
	UUID click(long customer, YearMonth month) {
		EnqueueOptions shared = EnqueueOptions.whileUnfinished("export:" + customer + ":" + month);
		return this.queue.enqueue("month.export", new Export(customer, month), shared);
	}

	@JobHandler("month.export")
	String export(Export export, JobContext job) {
		return writeFile(job.jobId(), export);
	}
	// end::export[]

	private String writeFile(UUID name, Export export) {
		if (export.month().getMonthValue() == 3) {
			throw new PermanentFailureException("The data of March is damaged");
		}
		return this.outside.call(name, "export " + export.month());
	}

	@JobHandler("month.delete")
	void delete(YearMonth month, JobContext job) {
		this.outside.call(job.jobId(), "delete " + month);
	}

	record Export(long customer, YearMonth month) {
	}

}
