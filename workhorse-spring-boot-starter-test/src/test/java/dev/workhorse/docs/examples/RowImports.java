package dev.workhorse.docs.examples;

import java.util.List;
import java.util.UUID;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.handler.PermanentFailureException;
import dev.workhorse.workflow.GroupProgress;
import dev.workhorse.workflow.Workflows;

import org.springframework.stereotype.Component;

@Component
class RowImports {

	private final Workflows workflows;

	RowImports(Workflows workflows) {
		this.workflows = workflows;
	}

	// tag::group[]
	UUID importFile(String file, List<String> rows) {
		EnqueueRequest callback = new EnqueueRequest("import.done", file, EnqueueOptions.idempotencyKey(file));
		List<EnqueueRequest> members = rows.stream().map((row) -> new EnqueueRequest("import.row", row)).toList();
		return this.workflows.enqueueGroup(callback, members).jobId();
	}

	@JobHandler("import.done")
	String done(String file, JobContext job) {
		GroupProgress rows = this.workflows.progress(job.jobId());
		return "%s: %d of %d rows".formatted(file, rows.succeeded(), rows.total());
	}
	// end::group[]

	@JobHandler("import.row")
	void importRow(String row) {
		if (row.isEmpty()) {
			throw new PermanentFailureException("The row is empty");
		}
	}

}
