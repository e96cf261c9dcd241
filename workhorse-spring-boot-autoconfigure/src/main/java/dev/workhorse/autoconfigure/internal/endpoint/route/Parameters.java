package dev.workhorse.autoconfigure.internal.endpoint.route;

import java.time.Instant;
import java.util.UUID;

import dev.workhorse.internal.api.Bounds;

/**
 * The request parameters that several groups of routes share.
 */
public final class Parameters {

	/** The parameter that selects the action, if several routes share a path. */
	public static final Parameter<String> ACTION = Parameter.text("action");

	/**
	 * The name to record as the person who performs an action. It is used only if the
	 * request has no signed-in user.
	 */
	public static final Parameter<String> ACTOR = Parameter.text("by").allowingEmpty();

	/** The reason for an action. */
	public static final Parameter<String> REASON = Parameter.text("reason").allowingEmpty();

	/** The id that makes a retry, a redrive or the start of a job safe to repeat. */
	public static final Parameter<String> REQUEST_ID = Parameter.text("requestId");

	/**
	 * The cursor of the page to read: the value of {@code next} in the previous response.
	 */
	public static final Parameter<String> PAGE_CURSOR = Parameter.text("after");

	/** The page size. */
	public static final Parameter<Integer> PAGE_SIZE = Parameter.wholeNumber("size", 1, Bounds.MAX_PAGE)
		.allowingEmpty();

	/** Selects by queue. */
	public static final Parameter<String> QUEUE = Parameter.text("queue").asFilter();

	/** Selects by job type. */
	public static final Parameter<String> TYPE = Parameter.text("type").asFilter();

	/** Selects by the whole concurrency key. */
	public static final Parameter<String> CONCURRENCY_KEY = Parameter.text("concurrencyKey").asFilter();

	/** Names a concurrency key by the id of one of its jobs, since keys may be masked. */
	public static final Parameter<UUID> KEY_OF = Parameter.of("keyOf", UUID.class).asFilter();

	/** Selects by the class of the last exception. */
	public static final Parameter<String> ERROR_TYPE = Parameter.text("errorType").asFilter();

	/** The start of a time range. */
	public static final Parameter<Instant> FROM = Parameter.time("from").asFilter();

	/** The end of a time range, exclusive. */
	public static final Parameter<Instant> UNTIL = Parameter.time("until").asFilter();

	private Parameters() {
	}

}
