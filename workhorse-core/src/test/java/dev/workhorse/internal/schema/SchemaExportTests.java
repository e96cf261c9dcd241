package dev.workhorse.internal.schema;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;

import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link SchemaExport}. The tests of the starter apply its output with Flyway.
 */
@Tag(Kind.SCHEMA)
class SchemaExportTests {

	private final ByteArrayOutputStream out = new ByteArrayOutputStream();

	private final ByteArrayOutputStream err = new ByteArrayOutputStream();

	@ParameterizedTest
	@CsvSource({ "--form=1, Unknown or repeated argument", "--from=0 --from=1, Unknown or repeated argument",
			"--from=99, --from must be between 0 and", "--from=-1, --from must be between 0 and",
			"--schema=Jobs, lower-case identifier", "--split=V1, --split needs", "--from=0 --split=V1, --split needs" })
	void badArgumentsAreNamedAndPrintNoSql(String arguments, String message) {
		assertThat(run(arguments.split(" ", -1))).isEqualTo(2);
		assertThat(this.err.toString(StandardCharsets.UTF_8)).contains(message);
		assertThat(this.out.size()).isZero();
	}

	@Test
	void scriptUsesOnlyTheGivenSchema() {
		assertThat(run("--schema=jobs", "--from=0")).isZero();
		assertThat(this.out.toString(StandardCharsets.UTF_8)).contains("jobs.job_run")
			.doesNotContain("${", " workhorse.");
	}

	@Test
	void existingMigrationsAreNotOverwritten(@TempDir Path directory) {
		assertThat(run("--from=1", "--split=" + directory.resolve("V8"))).isZero();
		assertThat(run("--from=1", "--split=" + directory.resolve("V8"))).isOne();
		assertThat(this.err.toString(StandardCharsets.UTF_8)).contains("V8_001__", "unused prefix");
	}

	private int run(String... arguments) {
		return SchemaExport.run(List.of(arguments), new PrintStream(this.out, true, StandardCharsets.UTF_8),
				new PrintStream(this.err, true, StandardCharsets.UTF_8));
	}

}
