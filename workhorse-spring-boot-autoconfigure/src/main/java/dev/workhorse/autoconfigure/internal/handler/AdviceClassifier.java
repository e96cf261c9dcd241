package dev.workhorse.autoconfigure.internal.handler;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import dev.workhorse.handler.SuspendExecution;
import org.aopalliance.aop.Advice;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.aop.AfterReturningAdvice;
import org.springframework.aop.aspectj.AbstractAspectJAdvice;
import org.springframework.aop.aspectj.AspectJAroundAdvice;
import org.springframework.aop.interceptor.ExposeInvocationInterceptor;
import org.springframework.cache.interceptor.AbstractCacheInvoker;
import org.springframework.util.ClassUtils;

/**
 * Guesses whether an AOP advice should see a handler's suspension (for a sleep or a
 * signal, for example) as a thrown {@link SuspendExecution} or as a normal return, for
 * applications that have not set {@code workhorse.advice.hide-waits-from}. The error is
 * thrown only through advice that does not seem to treat it as a failure.
 */
final class AdviceClassifier {

	private static final Logger logger = LoggerFactory.getLogger(AdviceClassifier.class);

	private final Map<Object, Boolean> letsWaitsPassCache = new ConcurrentHashMap<>();

	/**
	 * Guess whether an advice lets the {@link SuspendExecution} of a waiting handler pass
	 * without treating it as a failure.
	 */
	boolean letsWaitsPass(Advice advice, String name) {
		if (advice instanceof AfterReturningAdvice || advice instanceof AbstractCacheInvoker
				|| advice instanceof ExposeInvocationInterceptor) {
			return true;
		}
		Object code = (advice instanceof AbstractAspectJAdvice aspect) ? aspect.getAspectJAdviceMethod()
				: advice.getClass();
		return this.letsWaitsPassCache.computeIfAbsent(code, (key) -> {
			boolean passes = (advice instanceof AbstractAspectJAdvice aspect)
					? aspect instanceof AspectJAroundAdvice
							&& AdviceBytecodeAnalyzer.letsWaitsPass(aspect.getAspectJAdviceMethod())
					: AdviceBytecodeAnalyzer.letsWaitsPass(ClassUtils.getUserClass(advice), name);
			logger.info("Guessed that the advice {} should see a handler's wait as {}. To decide this yourself, set "
					+ "workhorse.advice.hide-waits-from", name, (passes) ? "SuspendExecution" : "a return");
			return passes;
		});
	}

}
