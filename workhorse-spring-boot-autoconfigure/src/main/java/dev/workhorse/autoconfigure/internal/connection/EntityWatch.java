package dev.workhorse.autoconfigure.internal.connection;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.Objects;
import java.util.Set;

import jakarta.persistence.EntityManager;
import org.jspecify.annotations.Nullable;

import org.springframework.orm.jpa.EntityManagerFactoryInfo;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.orm.jpa.EntityManagerProxy;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Stands in for the holder of a JPA transaction during the work of an effect, and reports
 * the calls that save or remove an entity. The database cannot tell: JPA writes later,
 * and together with the handler's own changes.
 */
final class EntityWatch extends EntityManagerHolder {

	private static final Set<String> WRITING_METHODS = Set.of("persist", "merge", "remove");

	private final EntityManagerHolder original;

	private EntityWatch(EntityManagerHolder original, EntityManager watched) {
		super(watched);
		this.original = original;
		setTransactionActive(true);
		setSynchronizedWithTransaction(true);
	}

	/**
	 * Watch the open transaction that a manager has on this thread.
	 * @return the action that stops the watch, {@code null} if it is no JPA transaction
	 */
	static @Nullable Runnable start(Object manager, Runnable onWrite) {
		if (!(manager instanceof JpaTransactionManager jpa)
				|| !(jpa.getResourceFactory() instanceof EntityManagerFactoryInfo factory)
				|| !(TransactionSynchronizationManager.getResource(factory) instanceof EntityManagerHolder original)) {
			return null;
		}
		rebind(factory, new EntityWatch(original, proxy(factory, original.getEntityManager(), onWrite)));
		return () -> rebind(factory, original);
	}

	private static void rebind(Object factory, EntityManagerHolder holder) {
		TransactionSynchronizationManager.unbindResource(factory);
		TransactionSynchronizationManager.bindResource(factory, holder);
	}

	// Has the interfaces of Spring's own proxy, so that its hints for native images
	// apply.
	private static EntityManager proxy(EntityManagerFactoryInfo factory, EntityManager target, Runnable onWrite) {
		Class<?> type = Objects.requireNonNullElse(factory.getEntityManagerInterface(), EntityManager.class);
		return (EntityManager) Proxy.newProxyInstance(factory.getBeanClassLoader(),
				new Class<?>[] { type, EntityManagerProxy.class }, (proxy, method, arguments) -> {
					if (method.getDeclaringClass().equals(EntityManagerProxy.class)) {
						return target;
					}
					try {
						Object result = method.invoke(target, arguments);
						if (WRITING_METHODS.contains(method.getName())) {
							onWrite.run();
						}
						return result;
					}
					catch (InvocationTargetException ex) {
						throw ex.getTargetException();
					}
				});
	}

	@Override
	public boolean hasTimeout() {
		return this.original.hasTimeout();
	}

	@Override
	public long getTimeToLiveInMillis() {
		return this.original.getTimeToLiveInMillis();
	}

}
