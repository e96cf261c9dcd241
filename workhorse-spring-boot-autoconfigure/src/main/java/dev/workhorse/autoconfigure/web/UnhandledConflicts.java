package dev.workhorse.autoconfigure.web;

import java.util.concurrent.atomic.AtomicBoolean;

import dev.workhorse.EnqueueIdempotencyConflictException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.web.servlet.HandlerExceptionResolver;
import org.springframework.web.servlet.ModelAndView;

/**
 * Says once how to answer a conflict that no exception handler has taken. It resolves
 * nothing, because only the application knows which status its sender needs.
 */
final class UnhandledConflicts implements HandlerExceptionResolver {

	private static final Logger logger = LoggerFactory.getLogger(UnhandledConflicts.class);

	private final AtomicBoolean logged = new AtomicBoolean();

	@Override
	public @Nullable ModelAndView resolveException(HttpServletRequest request, HttpServletResponse response,
			@Nullable Object handler, Exception ex) {
		if (ex instanceof EnqueueIdempotencyConflictException && this.logged.compareAndSet(false, true)) {
			logger
				.warn("A key came again with another request, and the sender gets a 500, so it may keep repeating it. "
						+ "Add an @ExceptionHandler for EnqueueIdempotencyConflictException that answers with 409, or with "
						+ "2xx if the sender stops only then (logged once)");
		}
		return null;
	}

}
