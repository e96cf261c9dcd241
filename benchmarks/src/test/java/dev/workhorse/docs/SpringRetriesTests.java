package dev.workhorse.docs;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.resilience.annotation.EnableResilientMethods;
import org.springframework.resilience.annotation.Retryable;
import org.springframework.retry.annotation.AnnotationAwareRetryOperationsInterceptor;
import org.springframework.retry.annotation.Backoff;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Holds what <em>Move from another scheduler</em> says about the two {@code @Retryable}
 * annotations to Spring Retry and Spring Framework.
 */
@Tag(Kind.COMPATIBILITY)
class SpringRetriesTests {

	private final List<Thread> calls = new CopyOnWriteArrayList<>();

	private final Runnable failing = failWith(new IllegalStateException("Down"));

	/**
	 * Apply Spring Retry as {@code @EnableRetry} does, which would need AspectJ.
	 */
	static <T> T withSpringRetry(T bean, Class<T> type) {
		AnnotationAwareRetryOperationsInterceptor retry = new AnnotationAwareRetryOperationsInterceptor();
		retry.setBeanFactory(new DefaultListableBeanFactory());
		ProxyFactory factory = new ProxyFactory(bean);
		factory.setProxyTargetClass(true);
		factory.addAdvisor(new DefaultPointcutAdvisor(retry));
		return type.cast(factory.getProxy());
	}

	@Test
	void springRetryCountsTheFirstCallAndRetriesOnTheCallersThread() {
		WithSpringRetry bean = withSpringRetry(new WithSpringRetry(), WithSpringRetry.class);
		assertThatIllegalStateException().isThrownBy(() -> bean.call(this.failing));
		assertThat(this.calls).hasSize(3).containsOnly(Thread.currentThread());
	}

	@Test
	void springRetryDoesNotRetryWhatIsExcluded() {
		WithSpringRetry bean = withSpringRetry(new WithSpringRetry(), WithSpringRetry.class);
		assertThatIllegalArgumentException().isThrownBy(() -> bean.call(failWith(new IllegalArgumentException())));
		assertThat(this.calls).hasSize(1);
	}

	@Test
	void springFrameworkCountsOnlyRetriesAndRetriesOnTheCallersThread() {
		try (AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext(WithSpring.class)) {
			assertThatIllegalStateException().isThrownBy(() -> context.getBean(WithSpring.class).call(this.failing));
		}
		assertThat(this.calls).hasSize(4).containsOnly(Thread.currentThread());
	}

	@Test
	void springFrameworkDoesNotRetryWhatIsExcluded() {
		try (AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext(WithSpring.class)) {
			assertThatIllegalArgumentException()
				.isThrownBy(() -> context.getBean(WithSpring.class).call(failWith(new IllegalArgumentException())));
		}
		assertThat(this.calls).hasSize(1);
	}

	private Runnable failWith(RuntimeException failure) {
		return () -> {
			this.calls.add(Thread.currentThread());
			throw failure;
		};
	}

	static class WithSpringRetry {

		@org.springframework.retry.annotation.Retryable(noRetryFor = IllegalArgumentException.class,
				backoff = @Backoff(delay = 1))
		public void call(Runnable work) {
			work.run();
		}

	}

	@EnableResilientMethods
	static class WithSpring {

		@Retryable(excludes = IllegalArgumentException.class, delay = 1)
		public void call(Runnable work) {
			work.run();
		}

	}

}
