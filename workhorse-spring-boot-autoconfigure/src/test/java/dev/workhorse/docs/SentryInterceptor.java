package dev.workhorse.docs;

import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.RetryLaterException;
import dev.workhorse.observation.WorkhorseInterceptor;
import io.sentry.ISentryLifecycleToken;
import io.sentry.Sentry;
import org.slf4j.MDC;

import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

/**
 * The recipe of "Report errors to Sentry".
 */
// tag::interceptor[]
@Component
@Order(Ordered.HIGHEST_PRECEDENCE) // so that your other interceptors run in the scope
class SentryInterceptor implements WorkhorseInterceptor {

	@Override
	public <T> T aroundAttempt(JobContext job, Map<String, String> fields, Callable<T> proceed) throws Exception {
		return callAndReport(proceed);
	}

	@Override
	public <T> T aroundBatch(List<JobContext> jobs, List<Map<String, String>> fields, Callable<T> proceed)
			throws Exception {
		return callAndReport(proceed);
	}

	private <T> T callAndReport(Callable<T> proceed) throws Exception {
		ISentryLifecycleToken scope = Sentry.pushIsolationScope();
		try {
			Sentry.setTag("workhorse.type", MDC.get("workhorse.type"));
			Sentry.setTag("workhorse.job", MDC.get("workhorse.job"));
			return proceed.call();
		}
		catch (Exception ex) {
			if (!(NestedExceptionUtils.getMostSpecificCause(ex) instanceof RetryLaterException)) {
				Sentry.captureException(ex);
			}
			throw ex;
		}
		finally {
			scope.close();
		}
	}

}
// end::interceptor[]
