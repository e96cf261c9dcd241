package dev.workhorse.internal.schema;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import dev.workhorse.internal.sql.SqlStatement;

import org.springframework.util.Assert;

/**
 * The source of one stored function.
 *
 * @param path the file, as {@code <topic>/<name>.sql}
 * @param sql the statement as an upgrade needs it: with its parts, without comments, and
 * with a placeholder for the schema
 */
record FunctionFile(String path, String sql) {

	static final Path DIRECTORY = Path.of("src/main/resources/dev/workhorse/db/functions");

	private static final Pattern REMOVED_IN = Pattern.compile("removed-in-(\\d+)/.*");

	static List<FunctionFile> all() throws IOException {
		try (Stream<Path> files = Files.walk(DIRECTORY)) {
			return files.map((file) -> DIRECTORY.relativize(file).toString().replace('\\', '/'))
				.filter((path) -> path.endsWith(".sql") && !path.endsWith(".part.sql"))
				.sorted()
				.map(FunctionFile::read)
				.toList();
		}
	}

	private static FunctionFile read(String path) {
		String sql = SqlStatement.read("dev/workhorse/db/functions/" + path).inSchema("${schema}").toString();
		return new FunctionFile(path, sql.replaceAll("(?m) +$", "").replaceAll("\n{2,}", "\n") + "\n");
	}

	FunctionFile {
		String start = "create function ${schema}." + name(path) + "(";
		Assert.isTrue(sql.startsWith(start) && sql.endsWith(";\n") && sql.split("create function").length == 2,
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
	 * Whether the function serves only old nodes, and a version no longer has it.
	 */
	boolean isRemovedIn(int version) {
		Matcher removedIn = REMOVED_IN.matcher(this.path);
		return removedIn.matches() && Integer.parseInt(removedIn.group(1)) <= version;
	}

	/**
	 * Whether another function must be created first. PostgreSQL resolves the calls of a
	 * SQL function at once, and those of PL/pgSQL when they run.
	 */
	boolean needs(FunctionFile other) {
		return !this.sql.contains("language plpgsql")
				&& this.sql.indexOf("${schema}." + other.name() + "(", this.sql.indexOf('(')) > 0;
	}

	String createOrReplace() {
		return this.sql.replaceFirst("create", "create or replace");
	}

}
