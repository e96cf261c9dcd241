package dev.workhorse.autoconfigure.actuate;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;

import dev.workhorse.InvalidRequestException;
import dev.workhorse.operations.Jobs;

import org.springframework.boot.actuate.endpoint.InvocationContext;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.OperationType;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;

/**
 * Routes that exist over HTTP only. They share the operations of the endpoint, and so its
 * access rules, but take parameters that those cannot gain without breaking JMX clients.
 */
final class WebRoutes {

	private final Supplier<Jobs> jobs;

	private final Function<SecurityContext, Values> values;

	WebRoutes(Supplier<Jobs> jobs, Function<SecurityContext, Values> values) {
		this.jobs = jobs;
		this.values = values;
	}

	static boolean covers(InvocationContext context) {
		return List.of("search", "bulk-actions", "limits")
			.contains(String.valueOf(context.getArguments().get("collection")));
	}

	WebEndpointResponse<?> invoke(OperationType type, boolean hasName, InvocationContext context) {
		SecurityContext security = Objects.requireNonNull(context.resolveArgument(SecurityContext.class));
		RouteRequest request = new RouteRequest(context.getArguments(), security.getPrincipal());
		Jobs jobs = this.jobs.get();
		SearchRoute search = new SearchRoute(jobs, this.values.apply(security));
		String route = ((type == OperationType.READ) ? "GET " : "POST ") + context.getArguments().get("collection")
				+ ((hasName) ? "/{name}" : "");
		try {
			OperationResponseBody body = switch (route) {
				case "GET search" -> search.step(request);
				case "POST bulk-actions" -> new BulkRoutes(jobs).prepare(request, search.criteria(request));
				case "POST bulk-actions/{name}" -> new BulkRoutes(jobs).act(request);
				case "GET limits" -> new LimitRoutes(jobs).overridden(request);
				case "GET limits/{name}" -> new LimitRoutes(jobs).show(request);
				case "POST limits/{name}" -> new LimitRoutes(jobs).act(request);
				default -> null;
			};
			return (body != null) ? new WebEndpointResponse<>(body)
					: new WebEndpointResponse<>(WebEndpointResponse.STATUS_NOT_FOUND);
		}
		catch (InvalidRequestException ex) {
			throw Refusal.of(Map.of("most", "size", "text", "q").getOrDefault(ex.field(), ex.field()),
					"must be " + ex.bound());
		}
	}

}
