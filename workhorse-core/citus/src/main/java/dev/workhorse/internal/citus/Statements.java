package dev.workhorse.internal.citus;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

import dev.workhorse.internal.sql.SqlStatement;

import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;

/**
 * Lists all SQL statements in the core's jar, and {@code probe.sql}, with which this
 * module tests that a shard is usable.
 */
final class Statements {

	private static final String SQL_RESOURCE_ROOT = "dev/workhorse/internal/";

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
			return paths.stream().filter((path) -> !path.endsWith(".part.sql")).map(SqlStatement::read).toList();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
