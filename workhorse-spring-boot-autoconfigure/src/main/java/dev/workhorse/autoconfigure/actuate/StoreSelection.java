package dev.workhorse.autoconfigure.actuate;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

import dev.workhorse.JobStoreException;
import dev.workhorse.runtime.StoreStatus;
import dev.workhorse.runtime.Workhorse;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.InvocationContext;
import org.springframework.boot.actuate.endpoint.OperationType;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.invoke.OperationInvoker;

/**
 * Runs an operation of the endpoint in the job store that its parameter {@code store}
 * names, and lists the stores.
 */
final class StoreSelection {

	private static final String PARAMETER = "store";

	private final Workhorse workhorse;

	private final StoresView view;

	StoreSelection(Workhorse workhorse) {
		this.workhorse = workhorse;
		this.view = new StoresView(workhorse);
	}

	/**
	 * Read the root of the endpoint, which lists the stores unless one is named.
	 */
	@Nullable Object readRoot(InvocationContext context, OperationInvoker invoker) {
		if (!this.workhorse.hasStores()) {
			return invoker.invoke(context);
		}
		// the parameter stays, so that a cached response is not used for another store
		return (context.getArguments().containsKey(PARAMETER)) ? inStore(context, () -> invoker.invoke(context))
				: this.view.list();
	}

	@Nullable Object invoke(InvocationContext context, OperationType type, OperationInvoker invoker) {
		if (!this.workhorse.hasStores()) {
			return invoker.invoke(context);
		}
		Map<String, Object> arguments = new HashMap<>(context.getArguments());
		arguments.remove(PARAMETER);
		if (type == OperationType.READ && "stores".equals(arguments.get("collection"))
				&& arguments.get("name") == null) {
			return this.view.list();
		}
		SecurityContext security = Objects.requireNonNull(context.resolveArgument(SecurityContext.class));
		return inStore(context, () -> invoker.invoke(new InvocationContext(security, arguments)));
	}

	private @Nullable Object inStore(InvocationContext context, Supplier<@Nullable Object> operation) {
		Object name = context.getArguments().get(PARAMETER);
		StoreStatus store = this.workhorse.stores()
			.stream()
			.filter((known) -> known.name().equals(name))
			.findFirst()
			.orElseThrow(() -> Refusal.of(PARAMETER, "must name one of the job stores that /stores lists"));
		try {
			return this.workhorse.inStore(store.name(), () -> Optional.ofNullable(operation.get())).orElse(null);
		}
		catch (JobStoreException ex) {
			throw Refusal.of(PARAMETER, "cannot be used. " + ex.getMessage());
		}
	}

}
