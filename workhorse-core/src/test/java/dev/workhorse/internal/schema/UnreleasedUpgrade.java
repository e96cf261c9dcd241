package dev.workhorse.internal.schema;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.util.Assert;

/**
 * Completes the newest upgrade with the files that nobody writes by hand.
 */
final class UnreleasedUpgrade {

	static final String FUNCTIONS = "50-functions.sql";

	private static final String VERSION = "99-version.sql";

	private static final String CHANGE_SET = """
			--liquibase formatted sql

			-- Generated from db/functions by .ci/generate-schema. Do not edit.
			--changeset workhorse:%d-%s splitStatements:false
			%s""";

	private final SchemaSources sources;

	private final JdbcTemplate jdbc;

	private final int version;

	private final Path directory;

	/**
	 * Prepare the upgrade of a checkout.
	 * @param jdbc a single connection to a {@link TrialSchema#database}
	 */
	UnreleasedUpgrade(SchemaSources sources, JdbcTemplate jdbc) {
		this.sources = sources;
		this.jdbc = jdbc;
		this.version = sources.version();
		this.directory = sources.upgrade(this.version);
	}

	/**
	 * Return the SQL of all its files, in the order in which they run.
	 */
	SortedMap<Path, String> scripts() {
		SortedMap<Path, String> scripts = handWritten();
		TrialSchema lastRelease = new TrialSchema(this.sources, this.jdbc, FunctionUpgrade.SCHEMA);
		scripts.headMap(this.directory.resolve(FUNCTIONS)).forEach(lastRelease::apply);
		List<FunctionFile> functions = this.sources.functions();
		FunctionUpgrade upgrade = new FunctionUpgrade(this.jdbc, functions);
		List<String> statements = new ArrayList<>(upgrade.statements(supportedReleases(functions)));

		// Nodes take the upgrade for done once they see the version, so it comes last.
		String setVersion = statements.stream()
			.filter((sql) -> sql.startsWith("create or replace function ${schema}.schema_version("))
			.findFirst()
			.orElseThrow(() -> new IllegalStateException("Let schema_version.sql return ${version}."));
		statements.remove(setVersion);
		scripts.put(this.directory.resolve(VERSION), CHANGE_SET.formatted(this.version, "version", setVersion));
		if (!statements.isEmpty()) {
			scripts.put(this.directory.resolve(FUNCTIONS),
					CHANGE_SET.formatted(this.version, "functions", String.join("\n", statements)));
		}
		return scripts;
	}

	private SortedMap<Path, String> handWritten() {
		SortedMap<Path, String> scripts = new TreeMap<>();
		for (Path file : SchemaSources.sqlFiles(this.directory)) {
			if (!file.endsWith(FUNCTIONS) && !file.endsWith(VERSION)) {
				String sql = SchemaSources.read(file);
				List<String> violations = UpgradeRules.violationsOfFile(sql);
				Assert.state(violations.isEmpty(),
						() -> "Correct %s:\n%s.".formatted(this.sources.nameOf(file), violations.get(0)));
				scripts.put(file, sql);
			}
		}
		return scripts;
	}

	private List<ReleasedCalls> supportedReleases(List<FunctionFile> functions) {
		int oldest = this.jdbc.queryForObject("select source.oldest_supported_version()", Integer.class);
		Assert
			.state(oldest < this.version,
					() -> ("Let oldest_supported_version.sql return %d or less, "
							+ "because the nodes of the last release run during the upgrade.")
						.formatted(this.version - 1));
		List<String> unused = functions.stream()
			.filter((file) -> file.servesOnlyNodesBefore(oldest))
			.map(FunctionFile::path)
			.toList();
		Assert.state(unused.isEmpty(),
				() -> "Nodes before version %d are no longer supported. In db/functions, delete %s.".formatted(oldest,
						Names.of(unused)));
		return this.sources.releasesSince(oldest);
	}

}
