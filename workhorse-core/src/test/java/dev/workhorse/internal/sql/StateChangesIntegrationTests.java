package dev.workhorse.internal.sql;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import dev.workhorse.CoreDatabase;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Each change of a job's state has one text, a part in {@code internal/state}.
 */
class StateChangesIntegrationTests {

	private static final Path ROOT = Path.of("src/main/resources/dev/workhorse");

	private static final Path STATE = ROOT.resolve("internal/state");

	private static final Pattern CHANGE = Pattern.compile("""
			(?isx)
			  (insert|merge) \\s+ into \\s+ workhorse\\.(job|job_run|job_outcome)\\b
			| delete \\s+ from \\s+ workhorse\\.job_run\\b
			| update \\s+ workhorse\\.(job_run|job_outcome)\\b
			  .*? (\\bset|,) \\s* (state | \\( [\\w\\s,]* \\bstate\\b [\\w\\s,]* \\)) \\s* =
			""");

	private static final Pattern INCLUDE = Pattern.compile("(?m)^ *\\\\ir (\\S+\\.sql)");

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	@Test
	void onlyThePartsChangeTheStateOfAJob() throws IOException {
		List<Path> changing = new ArrayList<>();
		for (Path file : sources()) {
			if (changesState(Files.readString(file))) {
				changing.add(file);
			}
		}
		assertThat(changing).contains(STATE.resolve("store-outcome.part.sql"));
		assertThat(changing).filteredOn((file) -> !file.startsWith(STATE))
			.as("SQL that must include a part instead; see %s", STATE.resolve("README.md"))
			.isEmpty();
	}

	@ParameterizedTest
	@ValueSource(strings = { "insert into workhorse.job (id) select 1", "insert into\n  workhorse.job_run select 1",
			"insert into workhorse.job_outcome (job_id) select 1", "delete from workhorse.job_run using held",
			"update workhorse.job_run\nset state = 'ready'",
			"update workhorse.job_run as run set fence = (select 1 from held where true),\n state = 'ready'",
			"update workhorse.job_run set (run_at, state) = (select now(), 'ready')",
			"update workhorse.job_outcome set state = 'failed'" })
	void changeIsRecognized(String sql) {
		assertThat(changesState(sql)).isTrue();
	}

	@Test
	void everyPartIsIncludedAndWrittenLikeAStatement() throws IOException {
		Set<Path> parts = new TreeSet<>();
		Set<Path> included = new TreeSet<>();
		for (Path file : sources()) {
			String text = Files.readString(file);
			INCLUDE.matcher(text)
				.results()
				.forEach((include) -> included.add(file.resolveSibling(include.group(1)).normalize()));
			if (file.toString().endsWith(".part.sql")) {
				parts.add(file);
				assertThat(text).as("%s", file).startsWith("-- ").endsWith("\n").doesNotContainPattern("\t|.{121}");
			}
		}
		assertThat(parts).isNotEmpty().isEqualTo(included);
	}

	static List<SqlFile> ending() {
		return SqlFile.all()
			.stream()
			.filter((file) -> file.statement().text().contains("insert into workhorse.job_outcome"))
			.toList();
	}

	/**
	 * The part offers two ways to find a run. If both reach the plan, it reads all runs.
	 */
	@ParameterizedTest
	@MethodSource("ending")
	void statementThatEndsJobsFindsThemInOneWay(SqlFile file) throws SQLException {
		assertThat(file.genericPlan(database)).contains("Delete on job_run").doesNotContainPattern("ctid = .* OR ");
	}

	private static boolean changesState(String sql) {
		return CHANGE.matcher(sql.replaceAll("--[^\n]*", "")).find();
	}

	private static List<Path> sources() throws IOException {
		try (Stream<Path> statements = Files.walk(ROOT.resolve("internal"));
				Stream<Path> functions = Files.walk(ROOT.resolve("db/functions"))) {
			return Stream.concat(statements, functions).filter((file) -> file.toString().endsWith(".sql")).toList();
		}
	}

}
