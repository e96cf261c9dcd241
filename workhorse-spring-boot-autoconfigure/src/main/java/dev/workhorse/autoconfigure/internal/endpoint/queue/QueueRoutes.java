package dev.workhorse.autoconfigure.internal.endpoint.queue;

import java.util.List;

import dev.workhorse.autoconfigure.actuate.ActionDescriptor;
import dev.workhorse.autoconfigure.internal.endpoint.response.Descriptors;
import dev.workhorse.autoconfigure.internal.endpoint.response.Outcomes;
import dev.workhorse.autoconfigure.internal.endpoint.route.Extended;
import dev.workhorse.autoconfigure.internal.endpoint.route.Parameters;
import dev.workhorse.autoconfigure.internal.endpoint.route.Route;
import dev.workhorse.autoconfigure.internal.endpoint.route.RouteRequest;
import dev.workhorse.operations.Jobs;

/**
 * Shows, pauses, resumes and purges queues.
 */
public final class QueueRoutes {

	private final Jobs jobs;

	private final QueueNames names;

	public QueueRoutes(Jobs jobs) {
		this.jobs = jobs;
		this.names = new QueueNames(jobs);
	}

	public List<Route> routes() {
		return List.of(Route.get("queues").to((request) -> list()),
				Route.get("queues/{name}").lenient().to((request) -> new QueueView(this.jobs).queue(request.name())),
				action("pause").to(this::pause), action("resume").to(this::resume), action("purge").to(this::purge));
	}

	private static Route.Builder action(String action) {
		return Route.action("queues/{name}", action).ignoring(Parameters.REQUEST_ID);
	}

	private Extended list() {
		QueueView view = new QueueView(this.jobs);
		return new Extended(Descriptors.onlyPage(view.queues())).with("capped", view.isCapped());
	}

	private ActionDescriptor pause(RouteRequest request) {
		return Outcomes.of(request, this.jobs.pause(this.names.of(request), request.audit()), "paused");
	}

	private ActionDescriptor resume(RouteRequest request) {
		return Outcomes.of(request, this.jobs.resume(this.names.of(request)), "resumed");
	}

	private ActionDescriptor purge(RouteRequest request) {
		return Outcomes.counted(request, "purged", this.jobs.purge(this.names.of(request), request.audit()));
	}

}
