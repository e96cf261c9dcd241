package dev.workhorse.autoconfigure.internal.connection;

import dev.workhorse.runtime.Workhorse;

import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.transaction.ConfigurableTransactionManager;

/**
 * Lets the job store know when the transactions of every transaction manager end. Those
 * that the application declares itself do not get the listeners that are beans.
 */
public final class TransactionManagerPostProcessor implements BeanPostProcessor {

	@Override
	public Object postProcessAfterInitialization(Object bean, String beanName) {
		if (bean instanceof ConfigurableTransactionManager manager) {
			manager.addListener(Workhorse.transactionListener());
		}
		return bean;
	}

}
