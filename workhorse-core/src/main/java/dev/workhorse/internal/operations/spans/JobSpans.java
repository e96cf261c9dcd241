package dev.workhorse.internal.operations.spans;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;

import dev.workhorse.internal.api.Bounds;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.sql.SqlValues;
import dev.workhorse.internal.transaction.CallerTransaction;
import dev.workhorse.operations.Excerpt;
import dev.workhorse.operations.JobSpan;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Reads the spans that show where a job has spent its time, in two statements.
 */
public final class JobSpans {

	/**
	 * Lists the state changes of a job, oldest first.
	 */
	private static final SqlStatement LIST_JOB_MOMENTS = SqlStatement.load(JobSpans.class, "list-job-moments.sql");

	private static final SqlStatement LIST_STEP_TIMES = SqlStatement.load(JobSpans.class, "list-step-times.sql");

	private static final int MAX_ROWS = Bounds.MAX_PAGE;

	private static final int MAX_RELATED_JOBS = 10_000;

	private JobSpans() {
	}

	/**
	 * Read the spans of a job.
	 * @param maxChildren the max number of children that get spans; if there are more, no
	 * child gets one
	 */
	public static Excerpt<JobSpan> read(CallerTransaction transaction, UUID jobId, int maxChildren) {
		MapSqlParameterSource values = new MapSqlParameterSource("id", jobId).addValue("max_rows", MAX_ROWS + 1)
			.addValue("max_children", maxChildren + 1)
			.addValue("max_related", MAX_RELATED_JOBS);
		// Query the steps (checkpoints and child jobs) first, and the job's state changes
		// second. This order ensures that the state changes include the claim in which
		// each of those steps ran.
		List<Span> steps = transaction.queryMany(LIST_STEP_TIMES, values, JobSpans::readStepSpan);
		List<Moment> moments = transaction.queryMany(LIST_JOB_MOMENTS, values, Moment::read);
		if (moments.size() < 2) {
			return new Excerpt<>(List.of(), false);
		}
		boolean capped = moments.stream().filter(Moment::counted).count() > MAX_ROWS;
		NavigableSet<Instant> stored = steps.stream().map(Span::from).collect(Collectors.toCollection(TreeSet::new));
		List<Span> phases = SpanBuilder.of(Moments.fillInStartsAndAttempts(moments), stored, capped);
		List<JobSpan> spans = new ArrayList<>(phases);
		List<Span> own = withStartTimes(steps, phases).stream().filter((step) -> step.jobId() == null).toList();
		spans.addAll(own.subList(Math.max(0, own.size() - MAX_ROWS), own.size()));
		if (steps.size() - own.size() <= maxChildren) {
			steps.stream().filter((step) -> step.jobId() != null).forEach(spans::add);
		}
		spans.sort(Comparator.comparing(JobSpan::from));
		return new Excerpt<>(spans, capped || own.size() > MAX_ROWS);
	}

	private static Span readStepSpan(ResultSet row, int index) throws SQLException {
		Instant at = SqlValues.instant(row, "stored_at");
		Instant until = SqlValues.instantOrNull(row, "until");
		UUID child = row.getObject("child_id", UUID.class);
		return new Span((child != null) ? "child" : "step", row.getString("name"), null, at,
				(until != null && until.isAfter(at)) ? until : at, row.getBoolean("live"), row.getString("ending"),
				child);
	}

	/**
	 * Give the span of each step (a checkpoint or child job) a start time: the end of the
	 * previous step, or the start of the handler call in which the step ran, whichever is
	 * later. If that call is unknown, the step is left unchanged.
	 */
	private static List<Span> withStartTimes(List<Span> steps, List<Span> phases) {
		NavigableMap<Instant, Span> runs = new TreeMap<>();
		phases.stream()
			.filter((span) -> span.kind().equals(Span.RUNNING_KIND))
			.forEach((run) -> runs.put(run.from(), run));
		List<Span> started = new ArrayList<>();
		Instant previous = Instant.MIN;
		for (Span step : steps) {
			Map.Entry<Instant, Span> run = runs.floorEntry(step.from());
			Instant from = step.from();
			if (step.jobId() == null && run != null && !from.isAfter(run.getValue().until())) {
				from = (previous.isAfter(run.getKey())) ? previous : run.getKey();
			}
			started.add(new Span(step.kind(), step.name(), null, from, step.until(), step.isOpen(), step.ending(),
					step.jobId()));
			previous = step.from();
		}
		return started;
	}

}
