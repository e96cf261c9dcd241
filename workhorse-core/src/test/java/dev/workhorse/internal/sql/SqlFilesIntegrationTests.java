package dev.workhorse.internal.sql;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.regex.Pattern;

import dev.workhorse.CoreDatabase;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A compiler for the statements: each is prepared against the migrated schema.
 */
class SqlFilesIntegrationTests {

	private static final String OTHER_SCHEMA = "other_jobs";

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.unused();

	private static Connection connection;

	@BeforeAll
	static void migrateTwoSchemas() throws SQLException {
		database.builder().schema(OTHER_SCHEMA).build().prepareSchema();
		connection = database.database().newConnection();
	}

	@AfterAll
	static void closeDatabase() throws SQLException {
		connection.close();
	}

	static List<SqlFile> all() {
		return SqlFile.all();
	}

	@Test
	void everyConstantLoadsOneOfTheFiles() {
		assertThat(all()).hasSizeGreaterThan(15);
		assertThat(SqlFile.constants()).isEqualTo(all().size());
	}

	@ParameterizedTest
	@MethodSource("all")
	void fileIsLoadedByExactlyOneConstantOfItsName(SqlFile file) {
		assertThat(file.loads()).singleElement().asString().endsWith(" " + file.constantName());
	}

	@ParameterizedTest
	@MethodSource("all")
	void fileBeginsWithACommentAndKeepsToLowerCase(SqlFile file) {
		assertThat(file.text()).startsWith("-- ").endsWith("\n").doesNotContain("\t");
		String code = file.text().replaceAll("--[^\n]*", "").replaceAll("'[^']*'", "''");
		assertThat(code.replace("collate \"C\"", "")).doesNotContainPattern("[A-Z]");
		// only a query that locks rows, or limits that wait, may end with a semicolon
		assertThat(file.statement().steps().stream().limit(code.chars().filter((c) -> c == ';').count())).allSatisfy(
				(step) -> assertThat(step.text()).containsAnyOf("for no key update", "set_config('lock_timeout'")
					.doesNotContainPattern("(update|insert into|delete from) workhorse"));
		assertThat(code.strip()).doesNotEndWith(";");
		assertThat(file.text().lines()).allSatisfy((line) -> assertThat(line).hasSizeLessThanOrEqualTo(120));
	}

	@ParameterizedTest
	@MethodSource("all")
	void statementSuitsEveryEncoding(SqlFile file) {
		assertThat(file.statement().text()).isASCII();
	}

	@ParameterizedTest
	@MethodSource("all")
	void statementIsValid(SqlFile file) throws SQLException {
		prepare(file.statement());
	}

	@ParameterizedTest
	@MethodSource("all")
	@Tag(Kind.EXHAUSTIVE)
	void statementIsValidInAnotherSchemaAndLeavesTheDefaultOneAlone(SqlFile file) throws SQLException {
		SqlStatement other = file.statement().inSchema(OTHER_SCHEMA);
		assertThat(other.text())
			.isEqualTo(file.statement().text().replaceAll("(?<!')workhorse\\.", OTHER_SCHEMA + "."));
		assertThat(other.text()).as("a string that names a table of the default schema")
			.doesNotContainPattern("workhorse\\.(?!signal/)");
		prepare(other);
	}

	/** Those that callers send at any time, not only where a key has expired. */
	static List<SqlFile> ofCallers() {
		Pattern hot = Pattern.compile(
				".*/(accept-.*|(lock-and-)?decide-held|lock-holders|commit-checkpoint|(lock-and-)?replace-waiting|take-over-lapsed|find-(\\w+-)?holder|emit-event)\\.sql");
		return all().stream().filter((file) -> hot.matcher(file.path().toString()).matches()).toList();
	}

	/**
	 * A connection of a caller keeps its plans until statistics change, and tables grow
	 * meanwhile.
	 */
	@ParameterizedTest
	@MethodSource("ofCallers")
	@Tag(Kind.EXHAUSTIVE)
	void planForEmptyTablesStillServesLargeOnes(SqlFile file) throws SQLException {
		assertThat(file.genericPlan(database)).doesNotContain("Seq Scan");
	}

	private static void prepare(SqlStatement statement) throws SQLException {
		try (PreparedStatement prepared = connection.prepareStatement(statement.text())) {
			// asks the server to parse and analyse the statement, without running it
			int parameters = prepared.getParameterMetaData().getParameterCount();
			assertThat(parameters).isEqualTo((int) statement.text().chars().filter((c) -> c == '?').count());
		}
	}

}
