package dev.workhorse.internal.transaction;

import javax.sql.DataSource;

import dev.workhorse.JobStoreException;

import org.springframework.aop.framework.Advised;
import org.springframework.aop.scope.ScopedObject;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.aop.target.SimpleBeanTargetSource;

/**
 * Refuses a scoped {@code DataSource}. Spring binds a transaction to the current pool
 * behind such a proxy. Once a refresh has replaced that pool, statements no longer find
 * the transaction, and each commits by itself.
 */
public final class ScopedDataSources {

	private ScopedDataSources() {
	}

	public static void refuse(DataSource dataSource) {
		if (OwnConnections.unwrap(dataSource) instanceof ScopedObject scoped) {
			throw new JobStoreException(("%s is a scoped bean, as with @RefreshScope. After a refresh, the statements "
					+ "of an open transaction would commit one by one, so a job could lose or repeat its writes; add "
					+ "a @Primary bean that returns new DelegatingDataSource(pool), and use only that one, also for "
					+ "@WorkhorseDataSource")
				.formatted(describe(scoped)), null);
		}
	}

	private static String describe(ScopedObject scoped) {
		if (scoped instanceof Advised proxy && proxy.getTargetSource() instanceof SimpleBeanTargetSource target
				&& ScopedProxyUtils.isScopedTarget(target.getTargetBeanName())) {
			return "The DataSource '%s'".formatted(ScopedProxyUtils.getOriginalBeanName(target.getTargetBeanName()));
		}
		return "The DataSource";
	}

}
