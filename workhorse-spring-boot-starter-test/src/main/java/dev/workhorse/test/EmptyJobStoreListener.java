package dev.workhorse.test;

import dev.workhorse.runtime.Workhorse;

import org.springframework.context.ApplicationContext;
import org.springframework.core.Ordered;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestExecutionListener;

/**
 * Empties the job store before each test, because committed jobs would otherwise remain
 * from the previous test.
 */
final class EmptyJobStoreListener implements TestExecutionListener, Ordered {

	/**
	 * Runs before Spring's {@code TransactionalTestExecutionListener} (order 4000) begins
	 * the test's transaction.
	 */
	private static final int ORDER = 3_900;

	@Override
	public int getOrder() {
		return ORDER;
	}

	@Override
	public void beforeTestMethod(TestContext test) {
		if (test.hasApplicationContext()) {
			ApplicationContext context = test.getApplicationContext();
			context.getBeanProvider(TestJobStores.class)
				.ifAvailable((stores) -> stores.reset(context.getBean(Workhorse.class)));
		}
	}

}
