package dev.workhorse.internal.schema;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import dev.workhorse.internal.sql.SqlStatement;

import org.springframework.util.Assert;

/**
 * The files of a checkout that define the schema. Nothing here comes from the class path,
 * where a build can leave outdated copies.
 *
 * @param root the top directory of the checkout
 */
record SchemaSources(Path root) {

	/** Tests run in the directory of their module. */
	static final SchemaSources OF_THIS_CHECKOUT = new SchemaSources(Path.of(".."));

	static final Pattern VERSION = Pattern.compile("(?<=public static final int VERSION = )\\d+");

	private static final Pattern DUMPED_VERSION = Pattern.compile("(?s)\\.schema_version\\(\\).*?select (\\d+)");

	Path core() {
		return this.root.resolve("workhorse-core");
	}

	Path resources() {
		return core().resolve("src/main/resources");
	}

	Path db() {
		return resources().resolve("dev/workhorse/db");
	}

	Path upgrade(int version) {
		return db().resolve("upgrade-" + version);
	}

	Path versionClass() {
		return core().resolve("src/main/java/dev/workhorse/internal/schema/JobSchema.java");
	}

	Path released() {
		return root().resolve(".ci/compatibility/data");
	}

	Path checksums() {
		return released().resolve("SHA256SUMS");
	}

	Path snapshot() {
		return this.root.resolve("docs/reference/schema.txt");
	}

	Path upgradeGuide() {
		return this.root.resolve("docs/upgrade.md");
	}

	int version() {
		return Integer.parseInt(VERSION.matcher(read(versionClass())).results().findFirst().orElseThrow().group());
	}

	boolean isReleased() {
		return read(checksums()).contains("/upgrade-" + version() + "/");
	}

	/**
	 * Return the files that create a version in an empty schema, in order.
	 */
	List<Path> scripts(int version) {
		List<Path> scripts = new ArrayList<>(List.of(db().resolve(SchemaScripts.CHANGELOG)));
		for (int next = 2; next <= version; next++) {
			scripts.addAll(listedIn(upgrade(next)));
		}
		return scripts;
	}

	/**
	 * Return the files that somebody has added to the current upgrade after its release.
	 */
	List<Path> addedAfterRelease() {
		Path directory = upgrade(version());
		List<Path> listed = listedIn(directory);
		return sqlFiles(directory).stream().filter((file) -> !listed.contains(file)).toList();
	}

	private static List<Path> listedIn(Path directory) {
		return read(directory.resolve("files.txt")).lines().sorted().map(directory::resolve).toList();
	}

	List<FunctionFile> functions() {
		Path directory = db().resolve("functions");
		String version = String.valueOf(version());
		return sqlFiles(directory).stream()
			.map((file) -> directory.relativize(file).toString().replace('\\', '/'))
			.filter((path) -> !path.endsWith(".part.sql"))
			.map((path) -> new FunctionFile(path, function(path).replace("${version}", version)))
			.toList();
	}

	private String function(String path) {
		String sql = SqlStatement.read("dev/workhorse/db/functions/" + path, (file) -> read(resources().resolve(file)))
			.inSchema("${schema}")
			.toString();
		return sql.replaceAll("(?m) +$", "").replaceAll("\n{2,}", "\n") + "\n";
	}

	/**
	 * Return what the releases of a schema version and later ones call.
	 */
	List<ReleasedCalls> releasesSince(int oldest) {
		List<ReleasedCalls> releases = new ArrayList<>();
		for (Path calls : files(released(), "calls.txt")) {
			Matcher dumped = DUMPED_VERSION.matcher(read(calls.resolveSibling("schema.sql")));
			Assert.state(dumped.find(), () -> "The dump beside %s has no schema_version()".formatted(calls));
			int version = Integer.parseInt(dumped.group(1));
			if (version >= oldest) {
				// Nodes call these two from Java.
				Set<String> functions = new HashSet<>(Set.of("schema_version()", "oldest_supported_version()"));
				functions.addAll(read(calls.resolveSibling("signatures.txt")).lines().toList());
				releases.add(new ReleasedCalls(calls.getParent().getFileName().toString(), version, functions));
			}
		}
		return releases;
	}

	static List<Path> sqlFiles(Path directory) {
		return files(directory, ".sql");
	}

	static List<Path> files(Path directory, String suffix) {
		if (!Files.isDirectory(directory)) {
			return List.of();
		}
		try (Stream<Path> files = Files.walk(directory)) {
			return files.filter((file) -> Files.isRegularFile(file) && file.toString().endsWith(suffix))
				.sorted()
				.toList();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	static String read(Path file) {
		Assert.state(Files.exists(file), () -> "%s is missing.".formatted(file));
		try {
			return Files.readString(file);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/**
	 * Return a short name of a file for a message.
	 */
	String nameOf(Path file) {
		return (file.startsWith(db()) ? db().getParent() : this.root).relativize(file).toString().replace('\\', '/');
	}

}
