package dev.workhorse.autoconfigure.actuate;

import java.security.Principal;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

import dev.workhorse.operations.Audit;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.convert.ApplicationConversionService;
import org.springframework.core.convert.ConversionException;

/**
 * The parameters of a request to one of the {@link WebRoutes}. A route reads those that
 * it knows, then refuses the rest.
 */
final class RouteRequest {

	private static final Set<String> TRANSPORT = Set.of("collection", "access_token", "_csrf", "_");

	private final Map<String, Object> parameters;

	private final @Nullable Principal principal;

	private final Set<String> known = new LinkedHashSet<>();

	RouteRequest(Map<String, Object> parameters, @Nullable Principal principal) {
		this.parameters = ParameterValues.read(parameters);
		this.principal = principal;
	}

	@Nullable String text(String name) {
		return optional(name, String.class);
	}

	<T> @Nullable T optional(String name, Class<T> type) {
		this.known.add(name);
		Object value = this.parameters.get(name);
		if (value == null) {
			return null;
		}
		// An empty filter would otherwise select everything.
		if (value.toString().isBlank()) {
			throw Refusal.of(name, "is empty; give it a value or leave it out");
		}
		try {
			return ApplicationConversionService.getSharedInstance().convert(value, type);
		}
		catch (ConversionException ex) {
			throw Refusal.of(name, "must be of type " + type.getSimpleName());
		}
	}

	<T> T required(String name, Class<T> type) {
		T value = optional(name, type);
		if (value == null) {
			throw Refusal.of(name, "is required");
		}
		return value;
	}

	Audit audit() {
		String by = text("by");
		return ActionRequest
			.of(required("action", String.class), (this.principal != null) ? this.principal.getName() : by,
					text("reason"), null, null, null)
			.audit();
	}

	void refuseOthers() {
		this.parameters.forEach((name, value) -> {
			if (value != null && !TRANSPORT.contains(name) && !this.known.contains(name)) {
				throw Refusal.of(name, "is not supported here; use only " + String.join(", ", this.known));
			}
		});
	}

}
