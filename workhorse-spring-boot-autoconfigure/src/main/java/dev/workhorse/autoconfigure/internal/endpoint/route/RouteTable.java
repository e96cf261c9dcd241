package dev.workhorse.autoconfigure.internal.endpoint.route;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.EndpointId;
import org.springframework.boot.actuate.endpoint.OperationType;
import org.springframework.util.Assert;

/**
 * All routes of the endpoint.
 *
 * @param routes the routes
 */
public record RouteTable(List<Route> routes) {

	/** The id of the endpoint. */
	public static final EndpointId ENDPOINT = EndpointId.of("workhorse");

	/**
	 * The names of the endpoint's {@code @Selector} parameters, one for each segment of a
	 * path.
	 */
	public static final List<String> SELECTORS = List.of("collection", "name", "part");

	public RouteTable {
		Set<String> seen = new HashSet<>();
		routes.forEach((route) -> Assert.state(seen.add(route.toString()), () -> "Two routes for " + route));
	}

	/**
	 * Find the route of a call.
	 * @return the route, or {@code null} if its path has none
	 */
	@Nullable Route find(Call call) {
		List<Route> candidates = routesMatching(call.type(), call.path())
			.filter((route) -> !route.isHttpOnly() || call.channel() == Call.Channel.HTTP)
			.toList();
		if (candidates.isEmpty()) {
			return null;
		}
		String action = call.argumentAsText(Parameters.ACTION.name());
		return candidates.stream()
			.filter((route) -> route.action() == null || route.action().equals(action))
			.findFirst()
			.orElseThrow(() -> Refusal.of(Parameters.ACTION.name(),
					"must be " + joinWithOr(candidates.stream().map(Route::action).toList())));
	}

	/**
	 * Find which kinds of JSON value a member of the request body accepts at the given
	 * path.
	 */
	public Parameter.JsonShape shape(List<String> path, String member) {
		return routesMatching(OperationType.WRITE, path).flatMap((route) -> route.parameters().stream())
			.filter((parameter) -> parameter.name().equals(member))
			.map(Parameter::shape)
			.findFirst()
			.orElse(Parameter.JsonShape.SINGLE);
	}

	private Stream<Route> routesMatching(OperationType type, List<String> path) {
		return this.routes.stream().filter((route) -> route.matches(type, path));
	}

	private static String joinWithOr(List<String> words) {
		int last = words.size() - 1;
		return (last > 0) ? String.join(", ", words.subList(0, last)) + " or " + words.get(last) : words.get(0);
	}

}
