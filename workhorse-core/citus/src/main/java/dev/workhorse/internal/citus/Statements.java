package dev.workhorse.internal.citus;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;

import dev.workhorse.internal.sql.SqlStatement;

import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;

/**
 * Lists the core's SQL statements that run on a shard, and {@code probe.sql}, with which
 * this module tests that a shard is usable.
 */
final class Statements {

	private static final String SQL_RESOURCE_ROOT = "dev/workhorse/internal/";

	/**
	 * The statements about the sessions of the server that the node is connected to. They
	 * run on the coordinator as they are.
	 */
	private static final Predicate<String> IS_ABOUT_SESSIONS = Pattern.compile("/liveness/|/limit-idle-time\\.sql$")
		.asPredicate();

	static final List<SqlStatement> ALL = findOnClasspath();

	private Statements() {
	}

	private static List<SqlStatement> findOnClasspath() {
		try {
			String known = new ClassPathResource("read-clock.sql", SqlStatement.class).getURL().toString();
			String core = known.substring(0, known.lastIndexOf(SQL_RESOURCE_ROOT));
			Set<String> paths = new TreeSet<>(Set.of(CitusSupport.PROBE.path()));
			for (Resource file : new PathMatchingResourcePatternResolver(SqlStatement.class.getClassLoader())
				.getResources(core + SQL_RESOURCE_ROOT + "**/*.sql")) {
				String url = file.getURL().toString();
				paths.add(url.substring(url.lastIndexOf(SQL_RESOURCE_ROOT)));
			}
			return paths.stream()
				.filter((path) -> !path.endsWith(".part.sql") && !IS_ABOUT_SESSIONS.test(path))
				.map(SqlStatement::read)
				.toList();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
