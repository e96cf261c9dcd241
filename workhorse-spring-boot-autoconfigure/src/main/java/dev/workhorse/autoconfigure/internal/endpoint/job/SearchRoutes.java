package dev.workhorse.autoconfigure.internal.endpoint.job;

import java.util.List;

import dev.workhorse.autoconfigure.actuate.PageDescriptor;
import dev.workhorse.autoconfigure.internal.endpoint.response.Holds;
import dev.workhorse.autoconfigure.internal.endpoint.response.Previews;
import dev.workhorse.autoconfigure.internal.endpoint.route.Extended;
import dev.workhorse.autoconfigure.internal.endpoint.route.Parameters;
import dev.workhorse.autoconfigure.internal.endpoint.route.Route;
import dev.workhorse.autoconfigure.internal.endpoint.route.RouteRequest;
import dev.workhorse.autoconfigure.internal.endpoint.route.Values;
import dev.workhorse.operations.Jobs;
import dev.workhorse.operations.SearchHit;
import dev.workhorse.operations.SearchStep;

/**
 * Searches jobs, and previews the payloads that the caller may see.
 */
public final class SearchRoutes {

	private final Jobs jobs;

	public SearchRoutes(Jobs jobs) {
		this.jobs = jobs;
	}

	public List<Route> routes() {
		return List.of(Route.get("search")
			.reading(JobCriteria.SEARCH)
			.reading(Parameters.AFTER, Parameters.SIZE)
			.httpOnly()
			.to(this::step));
	}

	private Extended step(RouteRequest request) {
		SearchStep step = this.jobs.search(JobCriteria.search(request), request.after(), request.size());
		Holds holds = Holds.find(this.jobs, step.hits().stream().map(SearchHit::id).toList(), request.values());
		List<Extended> hits = step.hits()
			.stream()
			.map((hit) -> describe(hit, request.values()).with("holds", holds.of(hit.id())))
			.toList();
		return new Extended(new PageDescriptor<>(hits, step.next())).with("scanned", step.scanned())
			.with("payloadsSearched", request.values().areShown());
	}

	private static Extended describe(SearchHit hit, Values values) {
		return new Extended(JobDescriptors.summary(hit)).with("matchedBy", hit.matchedBy())
			.with("originId", hit.originId())
			.with("name", hit.name())
			.with("errorType", hit.errorType())
			.with("dismissed", hit.isDismissed())
			.with("preview", Previews.of(hit, values));
	}

}
