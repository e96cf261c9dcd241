package dev.workhorse.autoconfigure.health;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.aot.hint.TypeReference;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.util.ClassUtils;

/**
 * Reports {@link WorkhorseHealth} to Spring Boot 3.5. It uses reflection, because this
 * module is compiled against Spring Boot 4, which has moved the health types.
 *
 * @param <T> deliberately not bound to a type, so that Spring calls
 * {@link #getObjectType()} even after ahead-of-time processing
 */
final class Boot3HealthIndicator<T> implements FactoryBean<T> {

	static final String INDICATOR_CLASS_NAME = "org.springframework.boot.actuate.health.HealthIndicator";

	private static final String HEALTH_CLASS_NAME = "org.springframework.boot.actuate.health.Health";

	private static final Logger logger = LoggerFactory.getLogger(Boot3HealthIndicator.class);

	private final Supplier<WorkhorseHealth> health;

	Boot3HealthIndicator(Supplier<WorkhorseHealth> health) {
		this.health = health;
	}

	@Override
	public Class<?> getObjectType() {
		return load(INDICATOR_CLASS_NAME);
	}

	@Override
	@SuppressWarnings("unchecked")
	public T getObject() {
		Class<?> indicator = load(INDICATOR_CLASS_NAME);
		return (T) Proxy.newProxyInstance(indicator.getClassLoader(), new Class<?>[] { indicator },
				new IndicatorInvocationHandler(this.health.get()));
	}

	private static Class<?> load(String name) {
		return ClassUtils.resolveClassName(name, Boot3HealthIndicator.class.getClassLoader());
	}

	/**
	 * Implements the methods of the proxy for Spring Boot 3.5's {@code HealthIndicator}.
	 */
	private static final class IndicatorInvocationHandler implements InvocationHandler {

		private final WorkhorseHealth health;

		IndicatorInvocationHandler(WorkhorseHealth health) {
			this.health = health;
		}

		@Override
		public Object invoke(Object proxy, Method method, Object @Nullable [] arguments) throws Throwable {
			return switch (method.getName()) {
				case "health" -> check();
				case "equals" -> arguments != null && proxy == arguments[0];
				case "hashCode", "toString" -> method.invoke(this);
				default -> InvocationHandler.invokeDefault(proxy, method, arguments);
			};
		}

		private Object check() throws ReflectiveOperationException {
			Map<String, Object> details = new LinkedHashMap<>();
			String status = status(details);
			Object builder = load(HEALTH_CLASS_NAME).getMethod("status", String.class).invoke(null, status);
			builder.getClass().getMethod("withDetails", Map.class).invoke(builder, details);
			return builder.getClass().getMethod("build").invoke(builder);
		}

		// Reports a failure as Spring Boot's AbstractHealthIndicator does.
		private String status(Map<String, Object> details) {
			try {
				return this.health.check(details::put);
			}
			catch (RuntimeException ex) {
				logger.warn("Workhorse health check failed", ex);
				details.put("error", ex.getClass().getName() + ": " + ex.getMessage());
				return "DOWN";
			}
		}

	}

	/**
	 * Registers the proxy, and the methods that it calls by reflection, for a native
	 * image.
	 */
	static final class Hints implements RuntimeHintsRegistrar {

		@Override
		public void registerHints(RuntimeHints hints, @Nullable ClassLoader classLoader) {
			hints.proxies().registerJdkProxy(TypeReference.of(INDICATOR_CLASS_NAME));
			for (String type : new String[] { INDICATOR_CLASS_NAME, HEALTH_CLASS_NAME,
					HEALTH_CLASS_NAME + "$Builder" }) {
				hints.reflection().registerType(TypeReference.of(type), MemberCategory.INVOKE_PUBLIC_METHODS);
			}
		}

	}

}
