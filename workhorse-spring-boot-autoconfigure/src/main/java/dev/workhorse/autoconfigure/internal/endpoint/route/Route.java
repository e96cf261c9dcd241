package dev.workhorse.autoconfigure.internal.endpoint.route;

import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.OperationType;
import org.springframework.util.StringUtils;

/**
 * A row of the {@link RouteTable}: a read or an action, and the parameters that it takes.
 * {@link RequestReader} refuses or reports all others.
 *
 * @param type whether it reads ({@code GET}) or writes ({@code POST})
 * @param path its path below the endpoint, where <code>{id}</code> stands for a UUID and
 * <code>{name}</code> for any text
 * @param action the value of {@code action} that selects it, if its path has several
 * @param parameters the parameters that the handler can read
 * @param ignored the parameters that it accepts but does not use
 * @param isLenient whether it accepts any unknown parameter
 * @param isHttpOnly whether it is hidden from JMX and Java callers
 * @param handler answers a request
 * @param inEachStore answers for one job store if a request names all, or {@code null} if
 * it must name one
 */
public record Route(OperationType type, String path, @Nullable String action, List<Parameter<?>> parameters,
		List<Parameter<?>> ignored, boolean isLenient, boolean isHttpOnly, Handler handler,
		@Nullable StoreQuestion inEachStore) {

	/**
	 * Declare a read. Lists without pages accept the paging parameters, too.
	 */
	public static Builder get(String path) {
		return new Builder(OperationType.READ, path, null).ignoring(Parameters.AFTER, Parameters.SIZE);
	}

	/**
	 * Declare an action that records its actor and reason.
	 */
	public static Builder action(String path, String action) {
		return post(path, action).reading(Parameters.BY, Parameters.REASON);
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
	 * Answers a request to all job stores for the current one. It changes no job and
	 * shows no payload, because the application's access rules see no store's name.
	 */
	public interface StoreQuestion {

		/**
		 * Ask the current store.
		 * @return what it has, or {@code null} for nothing
		 */
		@Nullable Extended ask(RouteRequest request);

	}

	/**
	 * Collects the declaration of a route.
	 */
	public static final class Builder {

		private final OperationType type;

		private final String path;

		private final @Nullable String action;

		private final List<Parameter<?>> parameters = new ArrayList<>();

		private final List<Parameter<?>> ignored = new ArrayList<>();

		private boolean lenient;

		private boolean httpOnly;

		private @Nullable StoreQuestion inEachStore;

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
		 * Accept unknown parameters, as a release did on this route. This is safe only if
		 * the path names a single target.
		 */
		public Builder lenient() {
			this.lenient = true;
			return this;
		}

		/**
		 * Hide the route from JMX and Java, whose operations cannot gain arguments or
		 * result types.
		 */
		public Builder httpOnly() {
			this.httpOnly = true;
			return this;
		}

		/**
		 * Accept {@code store=*}.
		 */
		public Builder inEachStore(StoreQuestion question) {
			this.inEachStore = question;
			return this;
		}

		public Route to(Handler handler) {
			return new Route(this.type, this.path, this.action, List.copyOf(this.parameters), List.copyOf(this.ignored),
					this.lenient, this.httpOnly, handler, this.inEachStore);
		}

	}

}
