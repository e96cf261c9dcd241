package dev.workhorse.sample.imports;

import java.util.List;
import java.util.UUID;

import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.operations.JobState;
import dev.workhorse.workflow.Workflows;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Reads each line of an import, then sums up their results.
 */
@Component
public final class WebhookImports {

	private final Workflows workflows;

	private final JdbcClient jdbc;

	private final JsonMapper json;

	WebhookImports(Workflows workflows, JdbcClient jdbc, JsonMapper json) {
		this.workflows = workflows;
		this.jdbc = jdbc;
		this.json = json;
	}

	@JobHandler(value = "import.line", noRetryFor = JacksonException.class)
	String readEvent(String line) {
		return this.json.readTree(line).required("event").stringValue();
	}

	@JobHandler(value = "import.done", transactional = true)
	void sumUp(String name, JobContext job) {
		List<String> events = this.workflows.prerequisites(job.jobId())
			.filter((line) -> line.state() == JobState.SUCCEEDED)
			.map((line) -> line.result(String.class))
			.toList();
		this.jdbc.sql("insert into imports (job_id, name, lines, event_types) values (?, ?, ?, ?)")
			.params(job.jobId(), name, events.size(), events.stream().distinct().count())
			.update();
	}

	/**
	 * Find what the callback of an import has stored.
	 * @param jobId the group
	 * @return one summary for each time that the callback took effect
	 */
	public List<Imported> summaries(UUID jobId) {
		return this.jdbc.sql("select lines, event_types from imports where job_id = ?")
			.param(jobId)
			.query((row, index) -> new Imported(row.getInt("lines"), row.getInt("event_types")))
			.list();
	}

	/**
	 * The summary of an import.
	 *
	 * @param lines how many lines could be read
	 * @param eventTypes how many different events they have
	 */
	public record Imported(int lines, int eventTypes) {
	}

}
