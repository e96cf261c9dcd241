package dev.workhorse.test;

import dev.workhorse.runtime.Workhorse;

import org.springframework.context.ApplicationContext;
import org.springframework.core.Ordered;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestExecutionListener;

/**
 * Empties the job store before each test, as jobs that were committed outlive theirs.
 */
final class EmptyJobStoreListener implements TestExecutionListener, Ordered {

	/** Before the transaction of the test begins, which is at 4000. */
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
