package dev.workhorse.sample.imports;

import java.time.Duration;
import java.util.List;
import java.util.UUID;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.EnqueueResult;
import dev.workhorse.Idempotency;
import dev.workhorse.workflow.GroupProgress;
import dev.workhorse.workflow.Workflows;

import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/**
 * Accepts a file of webhooks. Its name is the key, so sending it again within a year
 * imports nothing.
 */
@RestController
final class ImportController {

	private static final Duration REMEMBERED = Duration.ofDays(365);

	private final Workflows workflows;

	ImportController(Workflows workflows) {
		this.workflows = workflows;
	}

	@PostMapping(path = "/imports/{name}", consumes = "application/x-ndjson")
	@ResponseStatus(HttpStatus.ACCEPTED)
	ImportAccepted accept(@PathVariable String name, @RequestBody String file) {
		EnqueueOptions once = EnqueueOptions.idempotency(Idempotency.key(name).scope("imports").ttl(REMEMBERED));
		List<EnqueueRequest> lines = withoutByteOrderMark(file).lines()
			.filter((line) -> !line.isBlank())
			.map((line) -> new EnqueueRequest("import.line", line))
			.toList();
		EnqueueResult group = this.workflows.enqueueGroup(new EnqueueRequest("import.done", name, once), lines);
		return new ImportAccepted(group.jobId(), group.outcome().label());
	}

	// Windows programs write one at the start of UTF-8 files.
	private static String withoutByteOrderMark(String file) {
		return (file.startsWith("\uFEFF")) ? file.substring(1) : file;
	}

	@GetMapping("/imports/{jobId}/progress")
	GroupProgress progress(@PathVariable UUID jobId) {
		return this.workflows.progress(jobId);
	}

	/**
	 * The response.
	 *
	 * @param jobId the group
	 * @param outcome whether it is new
	 */
	record ImportAccepted(UUID jobId, String outcome) {
	}

}
