package dev.workhorse.autoconfigure.internal.endpoint.route;

import java.util.List;
import java.util.Map;
import java.util.function.Function;

import dev.workhorse.InvalidRequestException;
import dev.workhorse.internal.transaction.OperatorCalls;
import dev.workhorse.runtime.Workhorse;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.boot.actuate.endpoint.InvalidEndpointRequestException;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.SecurityContext;

/**
 * Dispatches every call of the endpoint to the matching route of the {@link RouteTable}.
 */
public final class Router {

	private static final Logger logger = LoggerFactory.getLogger(Router.class);

	/**
	 * Maps argument names of the Java API to the names of the endpoint's parameters, for
	 * error messages.
	 */
	private static final Map<String, String> PARAMETER_BY_API_ARGUMENT = Map.of("most", "size", "text", "q",
			"acceptedFrom", "from", "acceptedUntil", "until", "failedFrom", "from", "failedUntil", "until");

	private final RouteTable table;

	private final StoreSelection storeSelection;

	private final CrossStoreRequests allStores;

	private final Function<SecurityContext, ValueMasker> maskerForCaller;

	public Router(RouteTable table, Workhorse workhorse, Function<SecurityContext, ValueMasker> maskerForCaller) {
		this.table = table;
		this.storeSelection = new StoreSelection(workhorse);
		this.allStores = new CrossStoreRequests(workhorse);
		this.maskerForCaller = maskerForCaller;
	}

	/**
	 * Handle a request to the endpoint by running the route that matches it.
	 * @return the response, or {@code null} if the route or its target does not exist
	 * @throws InvalidEndpointRequestException if the input is refused
	 */
	public @Nullable OperationResponseBody answer(Call call) {
		try {
			return OperatorCalls.<@Nullable OperationResponseBody>run(
					() -> this.storeSelection.run(EscapedNames.resolve(call), this::route, this::routeToAllStores));
		}
		catch (InvalidRequestException ex) {
			throw new InvalidEndpointRequestException(String.valueOf(ex.getMessage()), describe(ex), ex);
		}
	}

	private @Nullable OperationResponseBody route(Call call) {
		Route route = this.table.find(call);
		if (route == null) {
			return null;
		}
		RouteRequest request = read(route, call);
		return withWarnings(route.handler().handle(request), request.warnings());
	}

	private OperationResponseBody routeToAllStores(Call call) {
		Route route = this.table.find(call);
		Route.PerStoreQuery question = (route != null) ? route.inEachStore() : null;
		if (route == null || question == null) {
			throw StoreSelection.unknownStore();
		}
		// Validate the request up front, so that bad input is refused even if no job
		// store is reachable.
		RouteRequest request = read(route, call);
		ExtendedDescriptor answers = new ExtendedDescriptor(
				this.allStores.runInEachStore(() -> question.ask(read(route, call))));
		// A search looks into payloads only if the caller may see them. Report whether it
		// did, even if no job store found anything, so that the caller can interpret the
		// empty result.
		boolean searches = route.parameters().stream().anyMatch(Parameter::isFilter);
		return answers.with("payloadsSearched", (searches) ? request.masker().showsValues() : null);
	}

	private RouteRequest read(Route route, Call call) {
		return new RequestReader(route, call).read(this.maskerForCaller.apply(call.security()));
	}

	static String describe(InvalidRequestException ex) {
		// The endpoint takes an answer, and so each of its members, as its payload.
		String field = ex.field().replaceFirst("^answer\\b", "payload");
		String rule = "'%s' must be %s".formatted(PARAMETER_BY_API_ARGUMENT.getOrDefault(field, field), ex.bound());
		// For these values in a payload, the rule alone does not tell what is wrong.
		boolean needsFinding = field.startsWith("payload") && ex.found().matches("missing|an empty object|outside .*");
		return (needsFinding) ? rule + " but was " + ex.found() : rule;
	}

	private static @Nullable OperationResponseBody withWarnings(@Nullable OperationResponseBody body,
			List<String> warnings) {
		if (body == null || warnings.isEmpty()) {
			return body;
		}
		logger.warn("Request to the workhorse endpoint: {}", String.join("; ", warnings));
		ExtendedDescriptor extended = (body instanceof Record descriptor) ? new ExtendedDescriptor(descriptor)
				: (ExtendedDescriptor) body;
		return extended.with("warnings", warnings);
	}

}
