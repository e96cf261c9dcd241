package dev.workhorse.autoconfigure.internal.endpoint.route;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;

import dev.workhorse.JobStoreException;
import dev.workhorse.runtime.StoreStatus;
import dev.workhorse.runtime.Workhorse;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/**
 * Runs a call in the job store that its parameter {@code store} names.
 */
final class StoreSelection {

	private static final String PARAMETER = "store";

	private static final List<String> STORES = List.of("stores");

	private final Workhorse workhorse;

	StoreSelection(Workhorse workhorse) {
		this.workhorse = workhorse;
	}

	@Nullable OperationResponseBody run(Call call, Function<Call, @Nullable OperationResponseBody> route) {
		if (!this.workhorse.hasStores() || call.channel() == Call.Channel.JAVA) {
			return route.apply(call);
		}
		String name = call.text(PARAMETER);
		Call rest = call.without(PARAMETER);
		if (call.path().equals(STORES) || (call.path().isEmpty() && name == null)) {
			return route.apply(rest.at(STORES));
		}
		StoreStatus store = this.workhorse.stores()
			.stream()
			.filter((known) -> known.name().equals(name))
			.findFirst()
			.orElseThrow(() -> Refusal.of(PARAMETER, "must name one of the job stores that /stores lists"));
		try {
			return this.workhorse.inStore(store.name(), () -> Optional.ofNullable(route.apply(rest))).orElse(null);
		}
		catch (JobStoreException ex) {
			throw Refusal.of(PARAMETER, "cannot be used. " + ex.getMessage());
		}
	}

}
