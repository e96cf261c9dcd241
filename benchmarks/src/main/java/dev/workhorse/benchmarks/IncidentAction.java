package dev.workhorse.benchmarks;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

import tools.jackson.databind.JsonNode;

/**
 * The page's actions on all jobs of an incident.
 */
enum IncidentAction {

	/** <em>Retry all now</em>, on the overview. */
	RETRY(IncidentJobs.RETRYING, "run-now", "run-now", "job_run where state = 'ready'"),

	/** <em>Cancel</em>, in the list of jobs that the overview links to. */
	CANCEL(IncidentJobs.RETRYING, "cancel", "cancelled", "job_outcome where state = 'cancelled'"),

	/** <em>Move</em>, in the same list. */
	MOVE(IncidentJobs.RETRYING, "move", "moved", "job_run where queue = 'other'"),

	/** <em>Change priority</em>, in the same list. */
	CHANGE_PRIORITY(IncidentJobs.RETRYING, "change-priority", "priority-changed", "job_run where priority = 1"),

	/** <em>Run again</em>, for an error under <em>Failed</em>. */
	RUN_AGAIN(IncidentJobs.FAILED, "prepare-retry", "retried", "job_run where state = 'ready'"),

	/** <em>Dismiss</em>, for an error under <em>Failed</em>. */
	DISMISS(IncidentJobs.FAILED, "prepare-dismiss", "dismissed", "job_outcome where dismissed");

	private static final String JOBS_WITH_ONE_EVENT = """
			select count(*)
			from (select from workhorse.job_event where kind = ? group by job_id having count(*) = 1) as changed_once
			""";

	private final IncidentJobs jobs;

	private final String countAction;

	private final String event;

	private final String changedRows;

	IncidentAction(IncidentJobs jobs, String countAction, String event, String changedRows) {
		this.jobs = jobs;
		this.countAction = countAction;
		this.event = event;
		this.changedRows = changedRows;
	}

	IncidentJobs jobs() {
		return this.jobs;
	}

	String countPath() {
		return (this.jobs == IncidentJobs.FAILED) ? "dead-letters" : "bulk-actions";
	}

	/**
	 * Load what the page shows beside the button, and return the request that counts the
	 * jobs. Keep the filters in step with {@code retrying.js} and {@code recover.js}.
	 */
	Map<String, String> countRequest(PageClient page) {
		if (this.jobs == IncidentJobs.FAILED) {
			JsonNode group = page.get("dead-letter-causes").required("items").required(0);
			Instant until = Instant.parse(group.required("latestAt").asString()).plusMillis(1);
			return Map.of("action", this.countAction, "type", group.required("type").asString(), "errorType",
					group.required("errorName").asString(), "until", until.truncatedTo(ChronoUnit.MILLIS).toString());
		}
		JsonNode group = retryingGroup(page.get("issues"));
		Map<String, String> request = new HashMap<>(Map.of("action", this.countAction, "retrying", "true", "type",
				group.required("type").asString(), "errorType", group.required("errorName").asString()));
		request.putAll(target());
		return request;
	}

	private Map<String, String> target() {
		return switch (this) {
			case MOVE -> Map.of("toQueue", "other");
			case CHANGE_PRIORITY -> Map.of("priority", "1");
			default -> Map.of();
		};
	}

	private static JsonNode retryingGroup(JsonNode issues) {
		for (JsonNode issue : issues.required("items")) {
			if (issue.required("kind").asString().equals("retrying")) {
				return issue.required("details");
			}
		}
		throw new IllegalStateException("The overview names no retrying jobs: " + issues);
	}

	/**
	 * Fail unless each job has its new state, and its timeline has the action once.
	 */
	void checkResult(IncidentStore store, int expected) {
		long changed = store.number("select count(*) from workhorse." + this.changedRows);
		long changedOnce = store.number(JOBS_WITH_ONE_EVENT, this.event);
		if (changed != expected || changedOnce != expected) {
			throw new IllegalStateException("Of %d jobs, '%s' changed %d, and is in the timeline of %d exactly once"
				.formatted(expected, this, changed, changedOnce));
		}
	}

	@Override
	public String toString() {
		return name().toLowerCase(Locale.ROOT).replace('_', '-');
	}

}
