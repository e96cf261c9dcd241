package dev.workhorse.autoconfigure.internal.endpoint.store;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

import dev.workhorse.autoconfigure.internal.endpoint.route.Parameter;
import dev.workhorse.autoconfigure.internal.endpoint.route.Parameters;
import dev.workhorse.autoconfigure.internal.endpoint.route.Refusal;
import dev.workhorse.autoconfigure.internal.endpoint.route.Route;
import dev.workhorse.autoconfigure.internal.endpoint.route.RouteRequest;
import dev.workhorse.internal.api.Bounds;
import dev.workhorse.internal.view.OperatorJobs;
import dev.workhorse.operations.JobHistory;

/**
 * The endpoint's route that reports job counts and durations for a period, over time and
 * by job type.
 */
public final class HistoryRoutes {

	private static final Parameter<Duration> RECENT_PERIOD = Parameter.duration("last").asFilter();

	/**
	 * Used if a request has no {@code until}. A far future time works, because a report
	 * never extends beyond the current minute or hour.
	 */
	private static final Instant FAR_FUTURE = Instant.parse("9999-12-31T00:00:00Z");

	private final OperatorJobs jobs;

	public HistoryRoutes(OperatorJobs jobs) {
		this.jobs = jobs;
	}

	public List<Route> routes() {
		return List.of(Route.get("history")
			.reading(RECENT_PERIOD, Parameters.FROM, Parameters.UNTIL)
			.to((request) -> HistoryDescriptor.of(report(request))));
	}

	private JobHistory.Report report(RouteRequest request) {
		Instant from = request.get(Parameters.FROM);
		Instant until = request.get(Parameters.UNTIL);
		if (from == null && until == null) {
			return this.jobs.history().last(Bounds.window("last", request.get(RECENT_PERIOD, Duration.ofHours(1))));
		}
		if (request.get(RECENT_PERIOD) != null) {
			throw Refusal.of("last", "cannot be combined with from or until");
		}
		return this.jobs.history().between(request.require(Parameters.FROM), request.get(Parameters.UNTIL, FAR_FUTURE));
	}

}
