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

	private static final String ROOT = "dev/workhorse/internal/";

	static final List<SqlStatement> ALL = find();

	private Statements() {
	}

	private static List<SqlStatement> find() {
		try {
			String known = new ClassPathResource("read-clock.sql", SqlStatement.class).getURL().toString();
			String core = known.substring(0, known.lastIndexOf(ROOT));
			Set<String> paths = new TreeSet<>(Set.of(CitusSupport.PROBE.path()));
			for (Resource file : new PathMatchingResourcePatternResolver(SqlStatement.class.getClassLoader())
				.getResources(core + ROOT + "**/*.sql")) {
				String url = file.getURL().toString();
				paths.add(url.substring(url.lastIndexOf(ROOT)));
			}
			return paths.stream().filter((path) -> !path.endsWith(".part.sql")).map(SqlStatement::read).toList();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
