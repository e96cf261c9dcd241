package dev.workhorse.internal.schema;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

import dev.workhorse.CoreDatabase;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The generated files agree with their sources, and a node creates that schema.
 */
class GeneratedSchemaIntegrationTests {

	private static final SchemaSources sources = SchemaSources.OF_THIS_CHECKOUT;

	/**
	 * Runs first, because any later failure would only add misleading advice.
	 */
	@BeforeAll
	static void generatedFilesAndTheirCopiesAreUpToDate() throws IOException, SQLException {
		try {
			GeneratedSchema.of(sources).refuseIfStale();
		}
		catch (IllegalStateException ex) {
			AssertionError refusal = new AssertionError(ex.getMessage());
			refusal.setStackTrace(new StackTraceElement[0]);
			throw refusal;
		}
		for (Path file : SchemaSources.files(sources.upgrade(sources.version()), "")) {
			String name = sources.db().relativize(file).toString().replace('\\', '/');
			assertThat(SchemaScripts.read(name).equals(SchemaSources.read(file)))
				.withFailMessage("A stale copy in target hides db/%s. Run ./mvnw clean.", name)
				.isTrue();
		}
	}

	@Test
	void migratedFunctionsAreThoseOfTheSourceFiles() throws Exception {
		try (CoreDatabase database = CoreDatabase.unused();
				Connection connection = database.database().newConnection()) {
			JdbcTemplate jdbc = new JdbcTemplate(new SingleConnectionDataSource(connection, true));
			assertThat(StoredFunction.changed(sources.functions(), jdbc, "workhorse"))
				.as("functions that differ from db/functions")
				.isEmpty();
		}
	}

	@Test
	void migratedTablesAreThoseOfTheSnapshot() throws IOException {
		try (CoreDatabase database = CoreDatabase.unused()) {
			assertThat(sources.snapshot()).hasContent(SchemaDescription.withoutFunctions(database.jdbc()));
		}
	}

	@Test
	void migratedSchemaHasEveryFunctionThatASupportedReleaseCalls() {
		try (CoreDatabase database = CoreDatabase.unused()) {
			int oldest = database.jdbc().queryForObject("select workhorse.oldest_supported_version()", Integer.class);
			List<String> stored = StoredFunction.in(database.jdbc(), "workhorse")
				.stream()
				.map(StoredFunction::identity)
				.toList();
			assertThat(sources.releasesSince(oldest)).isNotEmpty()
				.allSatisfy((release) -> assertThat(release.functions()).as("called by %s, but missing", release.name())
					.filteredOn((function) -> !stored.contains(function))
					.isEmpty());
		}
	}

	@Test
	void upgradeGuideNamesTheVersion() {
		assertThat(SchemaSources.read(sources.upgradeGuide()).lines().filter((line) -> line.matches("\\| \\d.*")))
			.first()
			.asString()
			.contains("| " + JobSchema.VERSION + " |");
	}

}
