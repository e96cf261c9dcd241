package dev.workhorse.internal.sql;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@code .ci/show-sql}, which must include parts as {@link SqlStatement} does.
 */
class ShowSqlScriptTests {

	private static final Path SCRIPT = Path.of("../.ci/show-sql");

	@ParameterizedTest
	@CsvSource({ "read-clock, internal/sql/read-clock.sql", "claim-jobs, internal/worker/claim/claim-jobs.sql",
			"decide-held.sql, internal/accept/decide-held.sql", "state/end.part, internal/state/end.part.sql",
			"workhorse-core/src/main/resources/dev/workhorse/internal/link/hold-waiters.sql, internal/link/hold-waiters.sql",
			"pass_on_origins, db/functions/erasure/pass_on_origins.sql" })
	void printsTheCodeThatANodeLoads(String name, String path) throws Exception {
		Result result = run(name);
		assertThat(result.exitCode()).isZero();
		assertThat(SqlText.withoutComments(result.output()))
			.isEqualToNormalizingWhitespace(SqlStatement.read("dev/workhorse/" + path).toString());
	}

	@Test
	void keepsTheCommentsOfParts() throws Exception {
		assertThat(run("claim-jobs").output()).startsWith("-- ").contains(run("state/fence-at.part").firstLine());
	}

	@ParameterizedTest
	@ValueSource(strings = { "claim-job", "laim-jobs", "claim-*" })
	void unknownNameIsRefused(String name) throws Exception {
		Result result = run(name);
		assertThat(result.exitCode()).isOne();
		assertThat(result.output()).startsWith("No statement or function is named '" + name + "'.");
	}

	@Test
	void ambiguousNameListsNamesThatWork(@TempDir Path tree) throws Exception {
		Path script = Files.copy(SCRIPT, Files.createDirectory(tree.resolve(".ci")).resolve("show-sql"),
				StandardCopyOption.COPY_ATTRIBUTES);
		for (String directory : List.of("internal", "db/functions")) {
			Path sources = tree.resolve("workhorse-core/src/main/resources/dev/workhorse").resolve(directory);
			Files.writeString(Files.createDirectories(sources).resolve("next_rank.sql"), "-- " + directory + "\n");
		}
		Result result = run(script, "next_rank");
		assertThat(result.exitCode()).isOne();
		assertThat(result.firstLine()).isEqualTo("Several files are named 'next_rank'. Give one of these instead:");
		assertThat(result.output().lines().skip(1)).hasSize(2)
			.allSatisfy(
					(name) -> assertThat(run(script, name).firstLine()).isEqualTo("-- " + Path.of(name).getParent()));
	}

	@Test
	void missingNameShowsAnExample() throws Exception {
		Result result = run();
		assertThat(result.exitCode()).isOne();
		assertThat(result.output()).contains(".ci/show-sql claim-jobs");
	}

	private static Result run(String... arguments) throws IOException, InterruptedException {
		return run(SCRIPT, arguments);
	}

	private static Result run(Path file, String... arguments) throws IOException, InterruptedException {
		List<String> command = new ArrayList<>(List.of(file.toString()));
		command.addAll(List.of(arguments));
		Process script = new ProcessBuilder(command).redirectErrorStream(true).start();
		String output = new String(script.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
		return new Result(script.waitFor(), output);
	}

	private record Result(int exitCode, String output) {

		String firstLine() {
			return this.output.lines().findFirst().orElseThrow();
		}

	}

}
