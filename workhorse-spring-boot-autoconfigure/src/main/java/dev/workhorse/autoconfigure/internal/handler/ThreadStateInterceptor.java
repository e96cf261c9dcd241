package dev.workhorse.autoconfigure.internal.handler;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Supplier;

import dev.workhorse.handler.JobContext;
import dev.workhorse.observation.WorkhorseInterceptor;

import org.springframework.context.i18n.LocaleContext;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.SecurityContext;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.util.ClassUtils;
import org.springframework.web.context.request.RequestAttributes;
import org.springframework.web.context.request.RequestContextHolder;

/**
 * Restores a thread's security, locale and request context after each job, so that the
 * next job does not inherit values that a handler or an interceptor has left behind.
 */
public final class ThreadStateInterceptor implements WorkhorseInterceptor {

	private final List<Supplier<Runnable>> stateSavers = new ArrayList<>();

	public ThreadStateInterceptor() {
		this.stateSavers.add(ThreadStateInterceptor::saveLocale);
		if (isPresent("org.springframework.security.core.context.SecurityContextHolder")) {
			this.stateSavers.add(SecurityContextSaver::save);
		}
		if (isPresent("org.springframework.web.context.request.RequestContextHolder")) {
			this.stateSavers.add(RequestContextSaver::save);
		}
	}

	private static boolean isPresent(String className) {
		return ClassUtils.isPresent(className, ThreadStateInterceptor.class.getClassLoader());
	}

	@Override
	public <T> T aroundAttempt(JobContext job, Map<String, String> traceContext, Callable<T> proceed) throws Exception {
		return callAndRestoreState(proceed);
	}

	@Override
	public <T> T aroundBatch(List<JobContext> jobs, List<Map<String, String>> traceContexts, Callable<T> proceed)
			throws Exception {
		return callAndRestoreState(proceed);
	}

	private <T> T callAndRestoreState(Callable<T> proceed) throws Exception {
		List<Runnable> restores = new ArrayList<>(this.stateSavers.size());
		this.stateSavers.forEach((saver) -> restores.add(saver.get()));
		try {
			return proceed.call();
		}
		finally {
			restores.forEach(Runnable::run);
		}
	}

	private static Runnable saveLocale() {
		LocaleContext before = LocaleContextHolder.getLocaleContext();
		return () -> LocaleContextHolder.setLocaleContext(before);
	}

	private static final class SecurityContextSaver {

		// Saves the Authentication rather than the SecurityContext, because a handler can
		// modify the context in place.
		static Runnable save() {
			Authentication before = SecurityContextHolder.getContext().getAuthentication();
			return () -> {
				if (SecurityContextHolder.getContext().getAuthentication() != before) {
					SecurityContext restored = SecurityContextHolder.createEmptyContext();
					restored.setAuthentication(before);
					SecurityContextHolder.setContext(restored);
				}
			};
		}

	}

	private static final class RequestContextSaver {

		static Runnable save() {
			RequestAttributes before = RequestContextHolder.getRequestAttributes();
			return () -> RequestContextHolder.setRequestAttributes(before);
		}

	}

}
