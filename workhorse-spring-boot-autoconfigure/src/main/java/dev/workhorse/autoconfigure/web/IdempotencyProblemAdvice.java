package dev.workhorse.autoconfigure.web;

import java.net.URI;
import java.net.URISyntaxException;
import java.sql.SQLException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import dev.workhorse.EnqueueIdempotencyConflictException;
import dev.workhorse.EnqueueKeyBusyException;
import dev.workhorse.Idempotency;
import dev.workhorse.internal.api.PrintableText;
import jakarta.servlet.http.HttpServletRequest;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.http.ProblemDetail;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RequestAttribute;

/**
 * Tells clients why their {@code Idempotency-Key} was refused and what to do. The
 * application's own exception handlers take precedence, unless they are a catch-all. An
 * exception about a key that did not come from the header is rethrown.
 */
@ControllerAdvice
@Order(Ordered.LOWEST_PRECEDENCE)
final class IdempotencyProblemAdvice {

	private static final Logger logger = LoggerFactory.getLogger(IdempotencyProblemAdvice.class);

	private static final String SERIALIZATION_FAILURE = "40001";

	private static final String RETRY_AFTER_SECONDS = "1";

	private final Set<String> loggedRoutes = ConcurrentHashMap.newKeySet();

	@ExceptionHandler
	ResponseEntity<ProblemDetail> handleUnusableKey(IdempotencyKeyException ex, HttpServletRequest request) {
		return problemResponse(request, ex.getBody(), new HttpHeaders());
	}

	@ExceptionHandler
	ResponseEntity<ProblemDetail> handleReusedKey(EnqueueIdempotencyConflictException ex, HttpServletRequest request,
			@RequestAttribute(name = IdempotencyArgumentResolver.IDEMPOTENCY_ATTRIBUTE,
					required = false) @Nullable Idempotency key) {
		if (key == null || !key.key().preview().equals(ex.keyPreview())) {
			throw ex;
		}
		logger.debug("Refused a request with 422: {}", ex.getMessage());
		// The key was reused with a different request. Log at INFO rather than WARN,
		// because that may be the client's mistake and not the application's.
		if (ex.advice() != null && this.loggedRoutes.add(ex.scope())) {
			logger.info("Refused a request to {} with 422. {} (logged once for the route)",
					PrintableText.of(ex.scope()), ex.advice());
		}
		return problemResponse(request, IdempotencyKeyProblem.REUSED.detail(), new HttpHeaders());
	}

	@ExceptionHandler
	ResponseEntity<ProblemDetail> handleBusyKey(EnqueueKeyBusyException ex, HttpServletRequest request,
			@RequestAttribute(name = IdempotencyArgumentResolver.IDEMPOTENCY_ATTRIBUTE,
					required = false) @Nullable Idempotency key) {
		if (key == null) {
			throw ex;
		}
		logger.info("Refused a request with 409: {}", ex.getMessage());
		return retryLaterResponse(request);
	}

	/**
	 * Answer a serialization failure with 409. At isolation levels above READ COMMITTED,
	 * a request that loses a race for a key cannot see the winner's job, and fails in
	 * this way.
	 */
	@ExceptionHandler
	ResponseEntity<ProblemDetail> handleSerializationFailure(ConcurrencyFailureException ex, HttpServletRequest request,
			@RequestAttribute(name = IdempotencyArgumentResolver.IDEMPOTENCY_ATTRIBUTE,
					required = false) @Nullable Idempotency key) {
		if (key == null || !(ex.getRootCause() instanceof SQLException cause)
				|| !SERIALIZATION_FAILURE.equals(cause.getSQLState())) {
			throw ex;
		}
		logger.debug("Refused a request with 409 after a serialization failure: {}", key);
		return retryLaterResponse(request);
	}

	private static ResponseEntity<ProblemDetail> retryLaterResponse(HttpServletRequest request) {
		HttpHeaders headers = new HttpHeaders();
		headers.set(HttpHeaders.RETRY_AFTER, RETRY_AFTER_SECONDS);
		return problemResponse(request, IdempotencyKeyProblem.BUSY.detail(), headers);
	}

	private static ResponseEntity<ProblemDetail> problemResponse(HttpServletRequest request, ProblemDetail problem,
			HttpHeaders headers) {
		try {
			// Set "instance" explicitly, so that clients get it on every Spring version.
			// Spring 7.1 no longer sets it.
			problem.setInstance(new URI(request.getRequestURI()));
		}
		catch (URISyntaxException ex) {
			logger.debug("Left the instance out of a problem, because the path is not a URI", ex);
		}
		headers.setContentType(MediaType.APPLICATION_PROBLEM_JSON);
		return ResponseEntity.of(problem).headers(headers).build();
	}

}
