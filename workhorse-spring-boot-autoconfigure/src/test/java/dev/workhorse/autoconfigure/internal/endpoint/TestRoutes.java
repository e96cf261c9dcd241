package dev.workhorse.autoconfigure.internal.endpoint;

import java.util.List;
import java.util.Map;
import java.util.Set;

import dev.workhorse.autoconfigure.internal.endpoint.route.Call;
import dev.workhorse.autoconfigure.internal.endpoint.route.RouteTable;
import dev.workhorse.autoconfigure.internal.endpoint.route.Router;
import dev.workhorse.autoconfigure.internal.endpoint.route.StartableTypes;
import dev.workhorse.autoconfigure.internal.endpoint.route.ValueMasker;
import dev.workhorse.autoconfigure.internal.endpoint.store.OutcomeCounts;
import dev.workhorse.runtime.Workhorse;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.OperationType;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.context.support.GenericApplicationContext;

/**
 * Calls the endpoint without a web server.
 */
public final class TestRoutes {

	private TestRoutes() {
	}

	public static OperationResponseBody get(Workhorse workhorse, ValueMasker values, String path) {
		return get(workhorse, values, path, Map.of());
	}

	public static OperationResponseBody get(Workhorse workhorse, ValueMasker values, String path,
			Map<String, Object> query) {
		return call(workhorse, values, OperationType.READ, path, query);
	}

	public static OperationResponseBody post(Workhorse workhorse, String path, String action) {
		return call(workhorse, new ValueMasker(List.of(), false), OperationType.WRITE, path, Map.of("action", action));
	}

	private static OperationResponseBody call(Workhorse workhorse, ValueMasker values, OperationType type, String path,
			Map<String, Object> arguments) {
		RouteTable table = new RoutesConfiguration().workhorseRouteTable(workhorse, new OutcomeCounts(),
				new StartableTypes(Set.of()), new GenericApplicationContext());
		return new Router(table, workhorse, (caller) -> values)
			.answer(new Call(Call.Channel.HTTP, SecurityContext.NONE, type, List.of(path.split("/", -1)), arguments));
	}

}
