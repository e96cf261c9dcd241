package dev.workhorse.autoconfigure.web;

import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;

import org.jspecify.annotations.Nullable;

import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.context.request.ServletWebRequest;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.method.annotation.ExceptionHandlerMethodResolver;
import org.springframework.web.servlet.HandlerExceptionResolver;
import org.springframework.web.servlet.mvc.method.annotation.ExceptionHandlerExceptionResolver;
import org.springframework.web.servlet.mvc.method.annotation.ServletInvocableHandlerMethod;

/**
 * Lets {@link IdempotencyProblemAdvice} handle an exception that Spring MVC would
 * otherwise pass to a catch-all exception handler of the application. Ordering the advice
 * first is not enough: it would also override the application's specific handlers, and
 * still lose to a catch-all in the controller.
 */
final class IdempotencyProblemResolver extends ExceptionHandlerExceptionResolver {

	private final ExceptionHandlerMethodResolver adviceMethods = new ExceptionHandlerMethodResolver(
			IdempotencyProblemAdvice.class);

	private final IdempotencyProblemAdvice advice;

	private IdempotencyProblemResolver(IdempotencyProblemAdvice advice, ExceptionHandlerExceptionResolver standard) {
		this.advice = advice;
		setApplicationContext(standard.getApplicationContext());
		setContentNegotiationManager(standard.getContentNegotiationManager());
		setMessageConverters(standard.getMessageConverters());
		afterPropertiesSet();
	}

	/**
	 * Insert this resolver just before Spring MVC's standard resolver for
	 * {@code @ExceptionHandler} methods.
	 */
	@SuppressWarnings("UnnecessaryMethodReference")
	static void insertBeforeStandardResolver(IdempotencyProblemAdvice advice,
			List<HandlerExceptionResolver> resolvers) {
		for (int i = 0; i < resolvers.size(); i++) {
			if (resolvers.get(i) instanceof ExceptionHandlerExceptionResolver standard) {
				// Add a method reference instead of the instance, so that code which
				// looks up the standard resolver by its type still finds the standard
				// one.
				resolvers.add(i, new IdempotencyProblemResolver(advice, standard)::resolveException);
				return;
			}
		}
	}

	@Override
	protected @Nullable ServletInvocableHandlerMethod getExceptionHandlerMethod(@Nullable HandlerMethod controller,
			Exception exception, ServletWebRequest request) {
		Method answer = this.adviceMethods.resolveMethod(exception);
		if (answer == null) {
			return null;
		}
		HandlerMethod chosen = super.getExceptionHandlerMethod(controller, exception, request);
		return (chosen != null && isCatchAll(chosen, exception))
				? new ServletInvocableHandlerMethod(this.advice, answer) : null;
	}

	private static boolean isCatchAll(HandlerMethod handler, Exception exception) {
		ExceptionHandler annotation = handler.getMethodAnnotation(ExceptionHandler.class);
		Class<?>[] handled = (annotation != null && annotation.exception().length > 0) ? annotation.exception()
				: handler.getMethod().getParameterTypes();
		List<Class<?>> matching = Arrays.stream(handled).filter((type) -> type.isInstance(exception)).toList();
		return !matching.isEmpty()
				&& matching.stream().allMatch((type) -> type.isAssignableFrom(RuntimeException.class));
	}

}
