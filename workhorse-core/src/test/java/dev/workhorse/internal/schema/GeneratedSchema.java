package dev.workhorse.internal.schema;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

import dev.workhorse.testsupport.TestDatabase;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.util.Assert;

/**
 * The expected contents of the generated files of a checkout. A refusal is an
 * {@link IllegalStateException} whose few lines name the cause and one next step.
 */
final class GeneratedSchema {

	private final SchemaSources sources;

	/** An empty text stands for a file that must not exist. */
	private final Map<Path, String> files = new TreeMap<>();

	private GeneratedSchema(SchemaSources sources) {
		this.sources = sources;
	}

	static GeneratedSchema of(SchemaSources sources) throws IOException, SQLException {
		refuseEditsOfReleasedSql(sources);
		GeneratedSchema generated = new GeneratedSchema(sources);
		try (TestDatabase database = TrialSchema.database(sources); Connection connection = database.newConnection()) {
			JdbcTemplate jdbc = new JdbcTemplate(new SingleConnectionDataSource(connection, true));
			if (sources.isReleased()) {
				generated.refuseChanges(jdbc);
			}
			else {
				generated.addUpgrade(jdbc);
			}
			generated.files.put(sources.snapshot(), SchemaDescription.withoutFunctions(jdbc));
		}
		return generated;
	}

	static void refuseEditsOfReleasedSql(SchemaSources sources) throws IOException {
		for (String line : Files.readAllLines(sources.checksums())) {
			String[] checksumAndFile = line.split(" +", 2);
			Path file = sources.core().resolve(checksumAndFile[1]);
			Assert.state(
					!file.startsWith(sources.db()) || (Files.exists(file) && checksum(file).equals(checksumAndFile[0])),
					() -> """
							%s is released, but has changed.
							Restore it, and change a function in db/functions, or a table in a new file."""
						.formatted(sources.nameOf(file)));
		}
	}

	static String checksum(Path file) throws IOException {
		try {
			return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(file)));
		}
		catch (NoSuchAlgorithmException ex) {
			throw new IllegalStateException(ex);
		}
	}

	private void refuseChanges(JdbcTemplate jdbc) {
		// New files come first, because a function may need a type that they create.
		refuse("added", this.sources.addedAfterRelease().stream().map(this.sources::nameOf).toList());
		refuse("changed", new TrialSchema(this.sources, jdbc, "workhorse").changedFunctions());
	}

	private void refuse(String verb, List<String> changes) {
		int version = this.sources.version();
		Assert.state(changes.isEmpty(), () -> """
				Schema version %d is released, but you have %s %s.
				Run .ci/start-schema-version, which puts your change into version %d.""".formatted(version, verb,
				Names.of(changes), version + 1));
	}

	private void addUpgrade(JdbcTemplate jdbc) {
		int version = this.sources.version();
		Path directory = this.sources.upgrade(version);
		Map<Path, String> scripts = new UnreleasedUpgrade(this.sources, jdbc).scripts();
		TrialSchema upgraded = new TrialSchema(this.sources, jdbc, "workhorse");
		scripts.forEach(upgraded::apply);
		List<String> different = upgraded.changedFunctions();
		Assert.state(different.isEmpty(), () -> "A file in %s changes %s. Change functions only in db/functions."
			.formatted(this.sources.nameOf(directory), Names.of(different)));
		this.files.put(directory.resolve(UnreleasedUpgrade.FUNCTIONS), "");
		this.files.putAll(scripts);
		this.files.put(directory.resolve("files.txt"),
				scripts.keySet().stream().map((file) -> file.getFileName() + "\n").collect(Collectors.joining()));
	}

	void refuseIfStale() {
		List<String> stale = staleFiles().stream().map(this.sources::nameOf).toList();
		Assert.state(stale.isEmpty(),
				() -> "Out of date: %s.\nRun .ci/generate-schema, and commit the result.".formatted(Names.of(stale)));
	}

	/**
	 * Bring the files up to date, and return those that have changed.
	 */
	List<Path> write() throws IOException {
		List<Path> stale = staleFiles();
		for (Path file : stale) {
			String content = this.files.get(file);
			if (content.isEmpty()) {
				Files.delete(file);
			}
			else {
				Files.createDirectories(file.getParent());
				Files.writeString(file, content);
			}
		}
		return stale;
	}

	private List<Path> staleFiles() {
		List<Path> stale = new ArrayList<>();
		this.files.forEach((file, content) -> {
			if (Files.exists(file) ? content.isEmpty() || !content.equals(SchemaSources.read(file))
					: !content.isEmpty()) {
				stale.add(file);
			}
		});
		return stale;
	}

}
