package dev.workhorse.internal.schema;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.util.List;
import java.util.Map;

import dev.workhorse.CoreDatabase;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The generated files agree with their sources. {@code .ci/generate-schema} runs these
 * tests to write the files.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class GeneratedSchemaIntegrationTests {

	private static final boolean GENERATE = Boolean.getBoolean("workhorse.generate");

	private static final String STALE = "%s is stale. Run .ci/generate-schema and commit the result";

	private static final Path SNAPSHOT = Path.of("../docs/reference/schema.txt");

	@Test
	@Order(1)
	void upgradeIsTheDifferenceBetweenTheLastReleaseAndTheSources() throws Exception {
		Map<String, String> files;
		try (TestDatabase database = TestDatabase.create("empty", (dataSource) -> {
		}); Connection connection = database.newConnection()) {
			files = UnreleasedUpgrade.generate(on(connection));
		}
		boolean frozen = UnreleasedUpgrade.isFrozen();
		if (GENERATE && !frozen) {
			write(files, UnreleasedUpgrade.DIRECTORY);
			// The other tests migrate with the copies on the class path.
			Path classes = Path.of(JobSchema.class.getProtectionDomain().getCodeSource().getLocation().toURI());
			write(files, classes.resolve(UnreleasedUpgrade.RESOURCE));
		}
		files.forEach((name, content) -> assertThat(UnreleasedUpgrade.DIRECTORY.resolve(name))
			.as(frozen ? "%s is released. Start the next schema version (CONTRIBUTING.md)" : STALE, name)
			.hasContent(content));
	}

	@Test
	void migratedFunctionsAreThoseOfTheSourceFiles() throws Exception {
		try (CoreDatabase database = CoreDatabase.create();
				Connection connection = database.database().newConnection()) {
			JdbcTemplate jdbc = on(connection);
			List<StoredFunction> migrated = StoredFunction.in(jdbc, "workhorse");
			assertThat(migrated).as(STALE, UnreleasedUpgrade.DIRECTORY)
				.containsExactlyInAnyOrderElementsOf(StoredFunction.of(FunctionFile.all(), jdbc, "workhorse").values());
		}
	}

	@Test
	void migratedTablesAreThoseOfTheSnapshot() throws IOException {
		String tables;
		try (CoreDatabase database = CoreDatabase.create()) {
			tables = SchemaDescription.withoutFunctions(database.jdbc());
		}
		if (GENERATE) {
			Files.writeString(SNAPSHOT, tables);
		}
		assertThat(SNAPSHOT).as(STALE, SNAPSHOT).hasContent(tables);
	}

	private static void write(Map<String, String> files, Path directory) throws IOException {
		Files.createDirectories(directory);
		Files.deleteIfExists(directory.resolve(UnreleasedUpgrade.FUNCTIONS));
		for (Map.Entry<String, String> file : files.entrySet()) {
			Files.writeString(directory.resolve(file.getKey()), file.getValue());
		}
	}

	private static JdbcTemplate on(Connection connection) {
		return new JdbcTemplate(new SingleConnectionDataSource(connection, true));
	}

}
