package dev.workhorse.autoconfigure;

import java.util.Collection;
import java.util.concurrent.Callable;

import dev.workhorse.runtime.JobStore;
import dev.workhorse.runtime.JobStores;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.util.function.SingletonSupplier;

/**
 * Looks up the application's {@link JobStores} on first use, because that bean may itself
 * depend on Workhorse's beans.
 *
 * @param bean supplies the bean
 */
record LazyJobStores(SingletonSupplier<JobStores> bean) implements JobStores {

	LazyJobStores(ListableBeanFactory beanFactory) {
		this(SingletonSupplier.of(() -> beanFactory.getBean(JobStores.class)));
	}

	static boolean isDeclared(ListableBeanFactory beanFactory) {
		return BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beanFactory, JobStores.class, true,
				false).length > 0;
	}

	@Override
	public Collection<JobStore> all() {
		return this.bean.obtain().all();
	}

	@Override
	public @Nullable String current() {
		return this.bean.obtain().current();
	}

	@Override
	public <T> T callIn(String store, Callable<T> work) throws Exception {
		return this.bean.obtain().callIn(store, work);
	}

}
