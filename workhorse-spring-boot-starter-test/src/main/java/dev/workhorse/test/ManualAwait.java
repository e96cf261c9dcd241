package dev.workhorse.test;

import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;

import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.workflow.AwaitTimeoutException;
import dev.workhorse.workflow.JobNotSucceededException;
import dev.workhorse.workflow.Workflows;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanPostProcessor;

/**
 * Makes {@link Workflows#await} run the due jobs in a test without workers. The clock
 * stands still, so a job that has not ended by then times out at once.
 */
final class ManualAwait implements BeanPostProcessor {

	private static final Duration MAX_TIMEOUT = Duration.ofHours(1);

	private final ObjectProvider<Workhorse> workhorse;

	private final ObjectProvider<JobTester> tester;

	ManualAwait(ObjectProvider<Workhorse> workhorse, ObjectProvider<JobTester> tester) {
		this.workhorse = workhorse;
		this.tester = tester;
	}

	@Override
	public Object postProcessAfterInitialization(Object bean, String beanName) {
		if (!beanName.equals("workhorseWorkflows")) {
			return bean;
		}
		ProxyFactory factory = new ProxyFactory(bean);
		factory.addAdvice((MethodInterceptor) this::intercept);
		return factory.getProxy(Workflows.class.getClassLoader());
	}

	private @Nullable Object intercept(MethodInvocation call) throws Throwable {
		String method = call.getMethod().getName();
		@Nullable Object[] arguments = call.getArguments();
		if (method.startsWith("await") && arguments[0] instanceof UUID jobId && arguments[1] instanceof Class<?> type
				&& arguments[2] instanceof Duration timeout && !wouldProductionRefuseAwait(timeout)) {
			return (method.equals("await")) ? await(jobId, type, timeout)
					: CompletableFuture.supplyAsync(() -> await(jobId, type, timeout), Runnable::run);
		}
		return call.proceed();
	}

	/**
	 * Whether {@code await} would refuse this call in production, because of its timeout
	 * or an open transaction. The test's own transaction does not count.
	 */
	private boolean wouldProductionRefuseAwait(Duration timeout) {
		boolean testTransaction = org.springframework.test.context.transaction.TestTransaction.isActive();
		return timeout.compareTo(MAX_TIMEOUT) > 0
				|| (Internals.of(this.workhorse.getObject()).joinsTransaction() && !testTransaction);
	}

	private @Nullable Object await(UUID jobId, Class<?> type, Duration timeout) {
		JobTester jobs = this.tester.getObject();
		jobs.ignoringFailures().runDue();
		AtomicReference<@Nullable Object> result = new AtomicReference<>();
		try {
			jobs.runAsWorker(
					() -> result.set(this.workhorse.getObject().workflows().await(jobId, type, Duration.ZERO)));
			return result.get();
		}
		catch (AwaitTimeoutException ex) {
			throw timeoutException(jobId, timeout);
		}
		catch (JobNotSucceededException ex) {
			// await polls on its own connection, which cannot see the test's uncommitted
			// jobs. A job that it reports as missing may therefore just be unfinished.
			boolean uncommitted = ex.state() == null && this.workhorse.getObject().jobs().find(ex.jobId()).isPresent();
			throw (uncommitted) ? timeoutException(jobId, timeout) : ex;
		}
	}

	private AwaitTimeoutException timeoutException(UUID jobId, Duration timeout) {
		AwaitTimeoutException timedOut = new AwaitTimeoutException(jobId,
				(timeout.isNegative()) ? Duration.ZERO : timeout);
		timedOut.addSuppressed(new IllegalStateException(
				"No more jobs are due in this test; send what the job waits for, or call advance(duration):%n%s"
					.formatted(this.tester.getObject())));
		return timedOut;
	}

}
