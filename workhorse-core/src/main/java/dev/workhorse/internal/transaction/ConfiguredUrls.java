package dev.workhorse.internal.transaction;

import java.lang.reflect.Method;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

import javax.sql.DataSource;

import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Finds out where a {@code DataSource} may lead, without making it connect.
 */
final class ConfiguredUrls {

	/** The getters of HikariCP, and of most other pools and drivers. */
	private static final List<String> URL_GETTERS = List.of("getJdbcUrl", "getUrl", "getURL");

	private ConfiguredUrls() {
	}

	/**
	 * Whether a {@code DataSource} has a target whose URL matches, or one whose URL only
	 * a connection can tell.
	 */
	static boolean mayMatch(@Nullable DataSource dataSource, Predicate<String> matches) {
		if (dataSource instanceof DelegatingDataSource wrapper) {
			return mayMatch(wrapper.getTargetDataSource(), matches);
		}
		if (dataSource instanceof AbstractRoutingDataSource routing) {
			List<DataSource> targets = targetsOf(routing);
			return targets.isEmpty() || targets.stream().anyMatch((target) -> mayMatch(target, matches));
		}
		String url = (dataSource != null) ? urlOf(dataSource) : null;
		return url == null || isForWrappingDriver(url) || matches.test(url);
	}

	private static List<DataSource> targetsOf(AbstractRoutingDataSource routing) {
		try {
			return Stream
				.concat(routing.getResolvedDataSources().values().stream(),
						Stream.ofNullable(routing.getResolvedDefaultDataSource()))
				.toList();
		}
		catch (IllegalStateException ex) {
			// A subclass that finds its targets by itself need not be initialized.
			return List.of();
		}
	}

	private static @Nullable String urlOf(DataSource pool) {
		for (String name : URL_GETTERS) {
			Method getter = ClassUtils.getMethodIfAvailable(pool.getClass(), name);
			if (getter != null && getter.getParameterCount() == 0 && getter.trySetAccessible()
					&& ReflectionUtils.invokeMethod(getter, pool) instanceof String url) {
				return url;
			}
		}
		return null;
	}

	// A driver that wraps PostgreSQL's, as in jdbc:tc:postgresql:, may choose another
	// database than its URL names.
	private static boolean isForWrappingDriver(String url) {
		return url.contains(":postgresql:") && !url.startsWith("jdbc:postgresql:");
	}

}
