package dev.workhorse.internal.transaction;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;

import javax.sql.DataSource;

import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Finds out where a lazy {@code DataSource} leads, without making it connect.
 */
final class LazyDataSources {

	/** The getters of HikariCP, and of most other pools and drivers. */
	private static final List<String> URL_GETTERS = List.of("getJdbcUrl", "getUrl");

	private LazyDataSources() {
	}

	/**
	 * Return the URL with which the target of a lazy {@code DataSource} is configured.
	 * The result is empty if only a connection can tell, as with a routing target.
	 */
	static Optional<String> configuredUrl(Object dataSource) {
		DataSource target = (dataSource instanceof LazyConnectionDataSourceProxy lazy) ? lazy.getTargetDataSource()
				: null;
		if (target == null) {
			return Optional.empty();
		}
		for (String name : URL_GETTERS) {
			Method getter = ClassUtils.getMethodIfAvailable(target.getClass(), name);
			if (getter != null && getter.getParameterCount() == 0 && getter.trySetAccessible()
					&& ReflectionUtils.invokeMethod(getter, target) instanceof String url
					&& !isForWrappingDriver(url)) {
				return Optional.of(url);
			}
		}
		return Optional.empty();
	}

	// A driver that wraps PostgreSQL's, as in jdbc:tc:postgresql:, may choose another
	// database than its URL names.
	private static boolean isForWrappingDriver(String url) {
		return url.contains(":postgresql:") && !url.startsWith("jdbc:postgresql:");
	}

}
