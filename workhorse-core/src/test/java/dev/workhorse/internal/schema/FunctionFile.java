package dev.workhorse.internal.schema;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.springframework.util.Assert;

/**
 * The source of one stored function.
 *
 * @param path the file, as {@code <topic>/<name>.sql}
 * @param sql the statement as an upgrade needs it: with its parts, without comments, and
 * with a placeholder for the schema
 */
record FunctionFile(String path, String sql) {

	private static final Pattern FOR_VERSION = Pattern.compile("for-version-(\\d+)/.*");

	FunctionFile {
		String start = "create function ${schema}." + name(path) + "(";
		Assert.state(sql.startsWith(start) && sql.endsWith(";\n") && sql.split("create function").length == 2,
				() -> "%s must have one statement, 'create function workhorse.%s(...) ...;'".formatted(path,
						name(path)));
	}

	String name() {
		return name(this.path);
	}

	private static String name(String path) {
		return path.substring(path.lastIndexOf('/') + 1, path.length() - ".sql".length());
	}

	/**
	 * Whether the function is kept only for nodes older than a version.
	 */
	boolean servesOnlyNodesBefore(int version) {
		Matcher forVersion = FOR_VERSION.matcher(this.path);
		return forVersion.matches() && Integer.parseInt(forVersion.group(1)) < version;
	}

	boolean calls(String function) {
		return this.sql.indexOf("${schema}." + function + "(", this.sql.indexOf('(')) > 0;
	}

	/**
	 * Whether another function must be created first. PostgreSQL resolves the calls of a
	 * SQL function at once, and those of PL/pgSQL when they run.
	 */
	boolean needs(FunctionFile other) {
		return !this.sql.contains("language plpgsql") && calls(other.name());
	}

	String createOrReplace() {
		return this.sql.replaceFirst("create", "create or replace");
	}

}
