package dev.workhorse.autoconfigure.internal.endpoint.route;

import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.OperationType;
import org.springframework.util.StringUtils;

/**
 * An entry of the {@link RouteTable}: a read or an action, and the parameters that it
 * takes. {@link RequestReader} refuses or warns about all other parameters.
 *
 * @param type whether it reads ({@code GET}) or writes ({@code POST})
 * @param path its path below the endpoint, where <code>{id}</code> stands for a UUID and
 * <code>{name}</code> for any text
 * @param action the value of {@code action} that selects it, if several routes share its
 * path
 * @param parameters the parameters that the handler can read
 * @param ignored the parameters that it accepts but does not use
 * @param isLenient whether it is a read that accepts any unknown parameter
 * @param isHttpOnly whether it is hidden from JMX and Java callers
 * @param handler answers a request
 * @param inEachStore answers for each job store if the request has {@code store=*}, or
 * {@code null} if the route does not support that
 */
public record Route(OperationType type, String path, @Nullable String action, List<Parameter<?>> parameters,
		List<Parameter<?>> ignored, boolean isLenient, boolean isHttpOnly, Handler handler,
		@Nullable PerStoreQuery inEachStore) {

	/**
	 * Declare a {@code GET} route. It accepts {@code after} and {@code size} even if it
	 * does not page its results.
	 */
	public static Builder get(String path) {
		return new Builder(OperationType.READ, path, null).ignoring(Parameters.PAGE_CURSOR, Parameters.PAGE_SIZE);
	}

	/**
	 * Declare a {@code POST} route for an operator action. It takes the parameters
	 * {@code by} and {@code reason}, which say who performs the action and why.
	 */
	public static Builder action(String path, String action) {
		return post(path, action).reading(Parameters.ACTOR, Parameters.REASON);
	}

	public static Builder post(String path, @Nullable String action) {
		Builder builder = new Builder(OperationType.WRITE, path, action);
		return (action != null) ? builder.reading(Parameters.ACTION) : builder;
	}

	public boolean isWrite() {
		return this.type == OperationType.WRITE;
	}

	List<String> segments() {
		return List.of(StringUtils.tokenizeToStringArray(this.path, "/"));
	}

	boolean matches(OperationType type, List<String> path) {
		List<String> segments = segments();
		if (type != this.type || path.size() != segments.size()) {
			return false;
		}
		for (int i = 0; i < path.size(); i++) {
			if (!segments.get(i).startsWith("{") && !segments.get(i).equals(path.get(i))) {
				return false;
			}
		}
		return true;
	}

	@Override
	public String toString() {
		return ((isWrite()) ? "POST /" : "GET /") + this.path + ((this.action != null) ? " " + this.action : "");
	}

	/**
	 * Answers the requests of a route.
	 */
	public interface Handler {

		/**
		 * Answer a request.
		 * @return the response, or {@code null} if its target does not exist
		 */
		@Nullable OperationResponseBody handle(RouteRequest request);

	}

	/**
	 * Handles a request with {@code store=*}, which addresses all job stores. It is
	 * called once for each store. An implementation must not change jobs or show
	 * payloads, because the request names no store that the application's access rules
	 * could check.
	 */
	public interface PerStoreQuery {

		/**
		 * Run the request against one job store, which the caller has made the current
		 * store of this thread.
		 * @return what was found in that store, or {@code null} if it has no match
		 */
		@Nullable ExtendedDescriptor ask(RouteRequest request);

	}

	/**
	 * Builds a {@link Route}.
	 */
	public static final class Builder {

		private final OperationType type;

		private final String path;

		private final @Nullable String action;

		private final List<Parameter<?>> parameters = new ArrayList<>();

		private final List<Parameter<?>> ignored = new ArrayList<>();

		private boolean lenient;

		private boolean httpOnly;

		private @Nullable PerStoreQuery inEachStore;

		private Builder(OperationType type, String path, @Nullable String action) {
			this.type = type;
			this.path = path;
			this.action = action;
		}

		public Builder reading(Parameter<?>... parameters) {
			return reading(List.of(parameters));
		}

		public Builder reading(List<Parameter<?>> parameters) {
			this.parameters.addAll(parameters);
			return this;
		}

		public Builder ignoring(Parameter<?>... parameters) {
			this.ignored.addAll(List.of(parameters));
			return this;
		}

		/**
		 * Let a read accept unknown parameters instead of refusing them. This is safe
		 * only if the path names a single target. An action always refuses them.
		 */
		public Builder lenient() {
			this.lenient = true;
			return this;
		}

		/**
		 * Hide the route from JMX and Java callers, because their operations cannot gain
		 * arguments or result types without breaking existing clients.
		 */
		public Builder httpOnly() {
			this.httpOnly = true;
			return this;
		}

		/**
		 * Let the route accept {@code store=*}, which runs the given query in every job
		 * store.
		 */
		public Builder inEachStore(PerStoreQuery question) {
			this.inEachStore = question;
			return this;
		}

		public Route to(Handler handler) {
			return new Route(this.type, this.path, this.action, List.copyOf(this.parameters), List.copyOf(this.ignored),
					this.lenient, this.httpOnly, handler, this.inEachStore);
		}

	}

}
