package dev.workhorse.autoconfigure.internal.endpoint.job;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;

import dev.workhorse.autoconfigure.internal.endpoint.route.ExtendedDescriptor;
import dev.workhorse.autoconfigure.internal.endpoint.route.Parameter;
import dev.workhorse.autoconfigure.internal.endpoint.route.Route;
import dev.workhorse.autoconfigure.internal.endpoint.route.RouteRequest;
import dev.workhorse.internal.api.SearchCriteria;
import dev.workhorse.internal.operations.bulk.BulkCounts;
import dev.workhorse.internal.operations.bulk.PartialCount;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.view.DeadLetterFilter;
import dev.workhorse.internal.view.OperatorJobs;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.BulkProgress;
import dev.workhorse.runtime.Workhorse;
import org.jspecify.annotations.Nullable;

/**
 * Counts the jobs of a bulk action: for a script in one request, and for the page in as
 * many short ones as it takes, so that none outlasts the timeout of a proxy.
 */
public final class BulkPreparation {

	/**
	 * The page sends {@code start}, and then the {@code page.countFrom} of each answer
	 * until one has none.
	 */
	public static final Parameter<String> COUNT_FROM = Parameter.text("page.countFrom");

	/**
	 * How long one request keeps counting or applying a bulk action before it responds
	 * with the progress.
	 */
	static final Duration WORK_TIME_PER_REQUEST = Duration.ofMillis(500);

	private final Workhorse workhorse;

	private final OperatorJobs jobs;

	public BulkPreparation(Workhorse workhorse, OperatorJobs jobs) {
		this.workhorse = workhorse;
		this.jobs = jobs;
	}

	/**
	 * Declare the route that counts the jobs of a search for an action.
	 */
	static Route.Builder route(String action) {
		return Route.post("bulk-actions", action).reading(JobCriteria.SEARCH_PARAMETERS).reading(COUNT_FROM).httpOnly();
	}

	/**
	 * Count the jobs of the request's search.
	 * @param preview describes the finished count
	 */
	ExtendedDescriptor count(BulkAction action, RouteRequest request,
			Function<BulkProgress, ExtendedDescriptor> preview) {
		SearchCriteria search = JobCriteria.search(request);
		return countsInSteps(request)
			.map((counts) -> describe(counts.countSome(action, search, from(request), WORK_TIME_PER_REQUEST), preview))
			.orElseGet(() -> preview.apply(this.jobs.prepareBulk(action, search)));
	}

	public ExtendedDescriptor count(BulkAction action, RouteRequest request, DeadLetterFilter filter) {
		return countsInSteps(request)
			.map((counts) -> describe(counts.countSome(action, filter, from(request), WORK_TIME_PER_REQUEST),
					BulkPreparation::describe))
			.orElseGet(() -> describe(this.jobs.prepareRecovery(action, filter)));
	}

	private Optional<BulkCounts> countsInSteps(RouteRequest request) {
		return Optional.ofNullable(request.get(COUNT_FROM))
			.map((from) -> Internals.of(this.workhorse).reports().bulkCounts());
	}

	private static @Nullable UUID from(RouteRequest request) {
		String from = request.require(COUNT_FROM);
		return (from.equals("start")) ? null : Parameter.convert(COUNT_FROM.name(), from, UUID.class);
	}

	private static ExtendedDescriptor describe(PartialCount count, Function<BulkProgress, ExtendedDescriptor> preview) {
		BulkProgress action = count.action();
		return (count.finished()) ? preview.apply(action)
				: describe(action).with("page", Map.of("countFrom", action.id()));
	}

	static ExtendedDescriptor describe(BulkProgress count) {
		return new ExtendedDescriptor(BulkProgressDescriptor.of(count)).with("lookalikes", count.lookalikes())
			.with("lookalikeJobs", count.lookalikeJobs().items());
	}

}
