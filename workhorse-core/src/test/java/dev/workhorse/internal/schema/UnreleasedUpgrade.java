package dev.workhorse.internal.schema;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

import dev.workhorse.released.ReleasedDump;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.util.Assert;

/**
 * Generates the files of the newest upgrade that nobody writes by hand.
 */
final class UnreleasedUpgrade {

	static final String RESOURCE = "dev/workhorse/db/upgrade-" + JobSchema.VERSION;

	static final Path DIRECTORY = Path.of("src/main/resources", RESOURCE);

	static final String FUNCTIONS = "50-functions.sql";

	private static final String VERSION = "99-version.sql";

	private static final String CHANGE_SET = """
			--liquibase formatted sql

			-- Generated from db/functions by .ci/generate-schema. Do not edit.
			--changeset workhorse:%d-%s splitStatements:false
			%s""";

	private UnreleasedUpgrade() {
	}

	/**
	 * Return the content of each generated file by its name.
	 * @param jdbc a single connection to an empty database
	 */
	static Map<String, String> generate(JdbcTemplate jdbc) throws IOException {
		SortedSet<String> names = handWritten();
		createLastRelease(jdbc, names.headSet(FUNCTIONS));
		List<FunctionFile> sources = FunctionFile.all();
		sources.forEach((file) -> Assert.state(!file.isRemovedIn(JobSchema.VERSION),
				() -> "Delete db/functions/%s, and raise oldest_supported_version()".formatted(file.path())));
		FunctionUpgrade upgrade = new FunctionUpgrade(jdbc, sources);
		List<String> statements = new ArrayList<>(upgrade.statements(calledByOldNodes(jdbc)));

		// Nodes take the upgrade for done once they see the version, so it comes last.
		String version = statements.stream()
			.filter((sql) -> sql.startsWith("create or replace function ${schema}.schema_version("))
			.findFirst()
			.orElseThrow(() -> new IllegalStateException("Let schema_version.sql return " + JobSchema.VERSION));
		statements.remove(version);
		Map<String, String> files = new TreeMap<>();
		files.put(VERSION, CHANGE_SET.formatted(JobSchema.VERSION, "version", version));
		if (!statements.isEmpty()) {
			files.put(FUNCTIONS, CHANGE_SET.formatted(JobSchema.VERSION, "functions", String.join("\n", statements)));
		}
		names.addAll(files.keySet());
		files.put("files.txt", String.join("\n", names) + "\n");
		return files;
	}

	static boolean isFrozen() throws IOException {
		return Files.readString(Path.of("src/test/resources/released/SHA256SUMS")).contains(RESOURCE + "/");
	}

	private static SortedSet<String> handWritten() throws IOException {
		Files.createDirectories(DIRECTORY);
		try (Stream<Path> files = Files.list(DIRECTORY)) {
			return new TreeSet<>(files.map((file) -> file.getFileName().toString())
				.filter((name) -> name.endsWith(".sql") && !name.equals(FUNCTIONS) && !name.equals(VERSION))
				.toList());
		}
	}

	private static void createLastRelease(JdbcTemplate jdbc, Set<String> earlierChanges) throws IOException {
		String schema = FunctionUpgrade.SCHEMA;
		jdbc.execute("create schema " + schema + ";" + SchemaScripts.read(SchemaScripts.CHANGELOG, schema)
				+ SchemaScripts.upgradeInOneTransaction(schema, 1, JobSchema.VERSION - 1));
		for (String name : earlierChanges) {
			jdbc.execute(SchemaScripts
				.withPlainIndexes(Files.readString(DIRECTORY.resolve(name)).replace("${schema}", schema)));
		}
	}

	private static Set<String> calledByOldNodes(JdbcTemplate jdbc) throws IOException {
		int oldest = jdbc.queryForObject("select source.oldest_supported_version()", Integer.class);
		Assert.state(oldest < JobSchema.VERSION,
				"oldest_supported_version() must include the last release, whose nodes run during the upgrade");
		Set<String> names = new HashSet<>(Set.of("schema_version", "oldest_supported_version"));
		for (ReleasedDump release : ReleasedDump.values()) {
			if (release.version() >= oldest) {
				names.addAll(release.calledFunctions());
			}
		}
		return names;
	}

}
