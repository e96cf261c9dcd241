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
 * Makes a controller's {@link Idempotency} of the {@code Idempotency-Key} header. Equal
 * keys of two users, or for two routes, are different keys.
 * <p>
 * Changing a route therefore forgets its keys. The header is read as in draft 07 of the
 * IETF.
 */
final class IdempotencyArgumentResolver implements HandlerMethodArgumentResolver {

	/** The request attribute that holds what the controller was given. */
	static final String KEY = "dev.workhorse.idempotency";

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
		request.setAttribute(KEY, key);
		return new Idempotency(HeaderKeyOrigin.register(key.key(), request), key.ttl());
	}

}
