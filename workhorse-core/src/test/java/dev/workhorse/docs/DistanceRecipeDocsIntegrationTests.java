package dev.workhorse.docs;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

import dev.workhorse.testsupport.InstalledPostgres;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.OwnPostgresServer;
import dev.workhorse.testsupport.PostgresServer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the recipe of {@code docs/performance.md} in {@code psql}, on a server with slow
 * commits.
 */
@Tag(Kind.PROCESS)
@EnabledIf(value = "dev.workhorse.testsupport.InstalledPostgres#isInstalled", disabledReason = "There is no psql")
class DistanceRecipeDocsIntegrationTests {

	private static final int COMMIT_MILLIS = 100;

	private static final Pattern TIME = Pattern.compile("(?m)^Time: ([\\d.]+) ms");

	@AutoClose
	private final OwnPostgresServer postgres = PostgresServer
		.startOwn(Map.of("fsync", "on", "commit_siblings", "0", "commit_delay", String.valueOf(COMMIT_MILLIS * 1_000)));

	@TempDir
	private Path directory;

	@Test
	void recipeTimesTheCommitsOfItsInsertsAndLeavesNoTable() throws Exception {
		String recipe = Docs.page("performance.md").split("```sql\n", 2)[1].split("```", 2)[0];
		List<Double> millis = TIME.matcher(psql(recipe))
			.results()
			.map((time) -> Double.valueOf(time.group(1)))
			.toList();
		assertThat(millis).as("three selects and three inserts").hasSize(6);
		double medianInsert = millis.subList(3, 6).stream().sorted().toList().get(1);
		assertThat(medianInsert).isGreaterThanOrEqualTo(COMMIT_MILLIS);
		assertThat(psql("select tablename from pg_tables where schemaname = 'public'")).isEmpty();
	}

	private String psql(String script) throws IOException, InterruptedException {
		Path file = Files.writeString(this.directory.resolve("script.sql"), script);
		ProcessBuilder command = new ProcessBuilder(InstalledPostgres.programs().resolve("psql").toString(), "-XAtq",
				"-v", "ON_ERROR_STOP=1", "-f", file.toString(),
				this.postgres.server().jdbcUrl().substring("jdbc:".length()));
		command.environment().put("LC_ALL", "C");
		Process process = command.redirectErrorStream(true).start();
		String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
		assertThat(process.waitFor()).as(output).isZero();
		return output.strip();
	}

}
