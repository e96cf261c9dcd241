package dev.workhorse.autoconfigure.web;

import java.security.Principal;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

import dev.workhorse.Idempotency;
import jakarta.servlet.http.HttpServletRequest;
import org.jspecify.annotations.Nullable;

import org.springframework.core.MethodParameter;
import org.springframework.util.StringUtils;
import org.springframework.web.bind.support.WebDataBinderFactory;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.method.support.HandlerMethodArgumentResolver;
import org.springframework.web.method.support.ModelAndViewContainer;
import org.springframework.web.servlet.HandlerMapping;

/**
 * Resolves a controller's {@link Idempotency} parameter from the {@code Idempotency-Key}
 * header. The key is scoped to the user and the route, so equal headers from two users,
 * or for two routes, are different keys.
 * <p>
 * After you change a route's path, its earlier keys are therefore no longer recognized.
 * The header is parsed according to version 07 of the IETF draft.
 */
final class IdempotencyArgumentResolver implements HandlerMethodArgumentResolver {

	/**
	 * The name of the request attribute that stores the {@link Idempotency} of the
	 * request.
	 */
	static final String IDEMPOTENCY_ATTRIBUTE = "dev.workhorse.idempotency";

	@Override
	public boolean supportsParameter(MethodParameter parameter) {
		return parameter.nestedIfOptional().getNestedParameterType() == Idempotency.class;
	}

	@Override
	public @Nullable Object resolveArgument(MethodParameter parameter, @Nullable ModelAndViewContainer mavContainer,
			NativeWebRequest webRequest, @Nullable WebDataBinderFactory binderFactory) throws IdempotencyKeyException {
		HttpServletRequest request = Objects.requireNonNull(webRequest.getNativeRequest(HttpServletRequest.class));
		List<String> values = Collections.list(request.getHeaders(IdempotencyKeyHeader.NAME));
		Idempotency key = (values.isEmpty() && parameter.isOptional()) ? null : read(values, request);
		return (parameter.getParameterType() == Optional.class) ? Optional.ofNullable(key) : key;
	}

	private static Idempotency read(List<String> values, HttpServletRequest request) throws IdempotencyKeyException {
		Idempotency key = IdempotencyKeyHeader.read(values)
			.scope(request.getMethod() + " " + request.getAttribute(HandlerMapping.BEST_MATCHING_PATTERN_ATTRIBUTE));
		Principal user = request.getUserPrincipal();
		if (user != null && StringUtils.hasText(user.getName())) {
			key = key.owner(user.getName());
		}
		request.setAttribute(IDEMPOTENCY_ATTRIBUTE, key);
		return new Idempotency(HeaderKeyOrigin.register(key.key(), request), key.ttl());
	}

}
