package dev.workhorse.autoconfigure.web;

import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

import dev.workhorse.EnqueueKey;
import dev.workhorse.internal.api.KeyOrigin;
import jakarta.servlet.http.HttpServletRequest;
import org.jspecify.annotations.Nullable;

import org.springframework.web.context.request.RequestAttributes;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.servlet.HandlerMapping;
import org.springframework.web.util.UrlPathHelper;

/**
 * Describes the HTTP request whose {@code Idempotency-Key} header supplied a key.
 */
final class HeaderKeyOrigin implements KeyOrigin {

	private static final String REQUEST_ATTRIBUTE_NAME = HeaderKeyOrigin.class.getName();

	private static final Duration BUSY_KEY_TIMEOUT = Duration.ofSeconds(5);

	/**
	 * Remembers the HTTP request behind each idempotency key that was given to a
	 * controller.
	 */
	private static final IssuedKeys issuedKeys = new IssuedKeys();

	/**
	 * An equal copy of the key that the controller receives. Referring to the
	 * controller's instance would keep it from being garbage collected, and its entry in
	 * {@link IssuedKeys} from being removed.
	 */
	private final EnqueueKey key;

	/**
	 * Identifies the resource that the HTTP request addresses within its route: the
	 * values of the path variables, or the whole path if the route has a wildcard. It is
	 * {@code null} if the route has neither.
	 */
	private final @Nullable String resourceIdentifier;

	private HeaderKeyOrigin(EnqueueKey key, @Nullable String resourceIdentifier) {
		this.key = key;
		this.resourceIdentifier = resourceIdentifier;
	}

	/**
	 * Remember which HTTP request supplied a key.
	 * @return the key to give to the controller
	 */
	static EnqueueKey register(EnqueueKey key, HttpServletRequest request) {
		HeaderKeyOrigin origin = new HeaderKeyOrigin(key, resourceIdentifierOf(request));
		request.setAttribute(REQUEST_ATTRIBUTE_NAME, origin);
		return issuedKeys.createTrackedCopy(key, origin);
	}

	/**
	 * Find the HTTP request that supplied a key, even if the controller has changed the
	 * key's scope or owner.
	 */
	static @Nullable KeyOrigin find(EnqueueKey key) {
		KeyOrigin origin = issuedKeys.find(key);
		return (origin != null) ? origin : findInCurrentRequest(key);
	}

	private static @Nullable KeyOrigin findInCurrentRequest(EnqueueKey key) {
		RequestAttributes request = RequestContextHolder.getRequestAttributes();
		try {
			Object found = (request != null)
					? request.getAttribute(REQUEST_ATTRIBUTE_NAME, RequestAttributes.SCOPE_REQUEST) : null;
			return (found instanceof HeaderKeyOrigin origin && origin.key.value().equals(key.value())) ? origin : null;
		}
		catch (IllegalStateException ex) {
			// This thread has inherited the attributes of a request that has already
			// completed.
			return null;
		}
	}

	private static @Nullable String resourceIdentifierOf(HttpServletRequest request) {
		String pattern = String.valueOf(request.getAttribute(HandlerMapping.BEST_MATCHING_PATTERN_ATTRIBUTE));
		if (pattern.contains("*") || pattern.contains("?")) {
			return UrlPathHelper.defaultInstance.getPathWithinApplication(request);
		}
		if (request.getAttribute(HandlerMapping.URI_TEMPLATE_VARIABLES_ATTRIBUTE) instanceof Map<?, ?> variables
				&& !variables.isEmpty()) {
			return new TreeMap<>(variables).values()
				.stream()
				.map(String::valueOf)
				.map((value) -> value.length() + ":" + value)
				.collect(Collectors.joining());
		}
		return null;
	}

	@Override
	public @Nullable String resource() {
		return this.resourceIdentifier;
	}

	@Override
	public Duration keyWait() {
		return BUSY_KEY_TIMEOUT;
	}

}
