package dev.workhorse.docs;

import java.security.Principal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

import com.fasterxml.jackson.annotation.JsonRawValue;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.Idempotency;
import dev.workhorse.Queue;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.operations.Jobs;

import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

@RestController
class ExportController {

	private final Queue queue;

	private final Jobs jobs;

	private final Files files;

	ExportController(Queue queue, Jobs jobs, Files files) {
		this.queue = queue;
		this.jobs = jobs;
		this.files = files;
	}

	// tag::progress[]
	@PostMapping("/exports")
	UUID start(Idempotency key, Principal user, @RequestBody List<String> months) {
		return this.queue.enqueue("months.export", months, EnqueueOptions.idempotency(key).tags(owner(user)));
	}

	@JobHandler("months.export")
	String export(List<String> months, JobContext job) {
		for (int done = 0; done < months.size(); done++) {
			job.progress(Map.of("done", done, "total", months.size()));
			// overwrites the file of an earlier attempt
			this.files.write(job.jobId(), months.get(done));
		}
		return "/downloads/" + job.jobId();
	}

	@GetMapping("/exports/{id}")
	ResponseEntity<Status> status(@PathVariable UUID id, Principal user) {
		Optional<Status> status = this.jobs.find(id)
			.filter((job) -> job.type().equals("months.export") && job.tags().contains(owner(user)))
			.map((job) -> new Status(job.state().label(), job.progress(), job.result()));
		return ResponseEntity.of(status);
	}

	private static String owner(Principal user) {
		return "user:" + user.getName();
	}

	record Status(String state, @JsonRawValue String progress, @JsonRawValue String result) {
	}
	// end::progress[]

	interface Files {

		void write(UUID export, String month);

	}

}
