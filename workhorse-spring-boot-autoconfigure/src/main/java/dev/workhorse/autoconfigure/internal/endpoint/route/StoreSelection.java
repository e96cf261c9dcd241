package dev.workhorse.autoconfigure.internal.endpoint.route;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;

import dev.workhorse.JobStoreException;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.runtime.StoreStatus;
import dev.workhorse.runtime.Workhorse;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.InvalidEndpointRequestException;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/**
 * Runs a call in the job store that its parameter {@code store} names, or in all of them.
 */
final class StoreSelection {

	private static final String STORE_PARAMETER = "store";

	/** The parameter value that selects all stores. No store can have this name. */
	private static final String ALL_STORES = "*";

	private static final List<String> STORE_LIST_PATH = List.of("stores");

	private final Workhorse workhorse;

	StoreSelection(Workhorse workhorse) {
		this.workhorse = workhorse;
	}

	@Nullable OperationResponseBody run(Call call, Function<Call, @Nullable OperationResponseBody> route,
			Function<Call, OperationResponseBody> routeToAll) {
		if (!Internals.of(this.workhorse).hasStores() || call.channel() == Call.Channel.JAVA) {
			return route.apply(call);
		}
		String name = call.argumentAsText(STORE_PARAMETER);
		Call rest = call.withoutArgument(STORE_PARAMETER);
		if (call.path().equals(STORE_LIST_PATH) || (call.path().isEmpty() && name == null)) {
			return route.apply(rest.withPath(STORE_LIST_PATH));
		}
		if (ALL_STORES.equals(name)) {
			return routeToAll.apply(rest);
		}
		StoreStatus store = this.workhorse.stores()
			.stream()
			.filter((known) -> known.name().equals(name))
			.findFirst()
			.orElseThrow(StoreSelection::unknownStore);
		try {
			return this.workhorse.inStore(store.name(), () -> Optional.ofNullable(route.apply(rest))).orElse(null);
		}
		catch (JobStoreException ex) {
			throw Refusal.of(STORE_PARAMETER, "cannot be used. " + ex.getMessage());
		}
	}

	static InvalidEndpointRequestException unknownStore() {
		return Refusal.of(STORE_PARAMETER, "must name one of the job stores that /stores lists");
	}

}
