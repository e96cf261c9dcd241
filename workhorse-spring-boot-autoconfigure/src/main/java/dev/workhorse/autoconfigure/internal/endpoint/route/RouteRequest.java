package dev.workhorse.autoconfigure.internal.endpoint.route;

import java.security.Principal;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;

import dev.workhorse.internal.api.Bounds;
import dev.workhorse.operations.Audit;
import org.jspecify.annotations.Nullable;

import org.springframework.util.StringUtils;

/**
 * A request that {@link RequestReader} has checked. It gives a handler only the
 * parameters that its route declares.
 */
public final class RouteRequest {

	private static final int DEFAULT_PAGE_SIZE = 100;

	private final Route route;

	private final Call call;

	private final Map<Parameter<?>, Optional<?>> parameters;

	private final ValueMasker masker;

	private final List<String> warnings;

	RouteRequest(Route route, Call call, Map<Parameter<?>, Optional<?>> parameters, ValueMasker masker,
			List<String> warnings) {
		this.route = route;
		this.call = call;
		this.parameters = parameters;
		this.masker = masker;
		this.warnings = warnings;
	}

	/**
	 * Return the value of the path variable <code>{id}</code>, such as the id of a job.
	 */
	public UUID id() {
		return Parameter.convert("id", pathVariable("{id}"), UUID.class);
	}

	/**
	 * Return the value of the path variable <code>{name}</code>, such as the name of a
	 * queue.
	 */
	public String name() {
		return pathVariable("{name}");
	}

	private String pathVariable(String variable) {
		String segment = this.call.path().get(this.route.segments().indexOf(variable));
		if (segment.isBlank()) {
			throw Refusal.of("name", "is empty");
		}
		return segment;
	}

	@SuppressWarnings("unchecked")
	public <T> @Nullable T get(Parameter<T> parameter) {
		Optional<?> value = this.parameters.get(parameter);
		if (value == null) {
			throw new IllegalStateException("%s does not declare '%s'".formatted(this.route, parameter.name()));
		}
		return (T) value.orElse(null);
	}

	public <T> T get(Parameter<T> parameter, T fallback) {
		return Objects.requireNonNullElse(get(parameter), fallback);
	}

	public <T> T require(Parameter<T> parameter) {
		T value = get(parameter);
		if (value == null) {
			throw Refusal.of(parameter.name(), "is required");
		}
		return value;
	}

	public @Nullable String pageCursor() {
		return get(Parameters.PAGE_CURSOR);
	}

	public int pageSize() {
		return get(Parameters.PAGE_SIZE, DEFAULT_PAGE_SIZE);
	}

	/**
	 * Return the page size for a list that the endpoint cuts into pages itself.
	 */
	public int boundedPageSize() {
		int size = pageSize();
		if (size < 1 || size > Bounds.MAX_PAGE) {
			throw Refusal.of(Parameters.PAGE_SIZE.name(), "must be 1 to " + Bounds.MAX_PAGE);
		}
		return size;
	}

	public String action() {
		return require(Parameters.ACTION);
	}

	/**
	 * The actor to record: the name of the principal, or else the parameter {@code by}. A
	 * principal can lack a name, as with an access token without a subject.
	 */
	public String actor() {
		Principal principal = this.call.security().getPrincipal();
		String name = (principal != null) ? principal.getName() : null;
		return (StringUtils.hasLength(name)) ? name : get(Parameters.ACTOR, "actuator");
	}

	public Audit audit() {
		return new Audit(actor(), get(Parameters.REASON, "not given"));
	}

	/**
	 * Return the helper that masks the values which the caller may not see.
	 */
	public ValueMasker masker() {
		return this.masker;
	}

	/**
	 * Add a warning to the response and the log.
	 */
	public void warn(String warning) {
		this.warnings.add(warning);
	}

	List<String> warnings() {
		return this.warnings;
	}

}
