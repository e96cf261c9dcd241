package dev.workhorse.benchmarks;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.ToDoubleFunction;

import javax.sql.DataSource;

import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatNoException;

/**
 * Runs a few workloads for a moment, so that they cannot rot. What they measure means
 * nothing here.
 */
@Tag(Kind.COST)
@ExtendWith(OutputCaptureExtension.class)
class BenchmarksIntegrationTests {

	@Test
	void writesItsReport(@TempDir Path directory) throws Exception {
		Path report = directory.resolve("RESULTS.md");
		Benchmarks.run(Arguments.parse("--only", "requests,steady,keyed-events,drain,idle", "--warm-up", "0",
				"--rounds", "1", "--millis", "30", "--scale", "0.01", "--report", report.toString()));
		assertThat(report).content()
			.contains("<!-- benchmark: requests -->", "| new key | 16 | JobRunr |", "| repeat | 16 | DBOS |",
					"of db-scheduler", "| in a transaction | 200 | Workhorse |", "| in a transaction | 50 | DBOS |",
					"| after the commit | 200 | JobRunr |", "| alone | 50 | db-scheduler |", "without a warm-up",
					", JobRunr ", "| `whileUnfinished` |", "| with 100 keys |", "<!-- benchmark: drain -->",
					"<!-- benchmark: idle -->", "| retries |");
		assertThat(directory.resolve("images/performance-drain.svg")).exists();
	}

	@Test
	void comparesTheSystemsAtADistance(@TempDir Path directory) throws Exception {
		Path report = directory.resolve("RESULTS.md");
		Benchmarks.run(Arguments.parse("--only", "distance", "--round-trip", "0.5", "--commit", "1", "--warm-up", "0",
				"--rounds", "1", "--millis", "30", "--scale", "0.01", "--report", report.toString()));
		assertThat(report).content()
			.contains("| Workhorse | db-scheduler | JobRunr | DBOS |", "with `--round-trip 0.5 --commit 1`")
			.containsPattern("64 threads, jobs a second( \\| \\d[^|]+\\)){4}")
			.containsPattern("a step, ms \\| \\d[^|]+\\| – \\| – \\| \\d");
	}

	@Test
	void storesHoldTheJobsOfThePast(CapturedOutput output) throws Exception {
		Benchmarks.run(Arguments.parse("--only", "day", "--case", "workhorse,jobrunr,dbos,empty", "--statements", "5",
				"--warm-up", "0", "--scale", "0.001"));
		for (String system : List.of("Workhorse", "JobRunr", "DBOS")) {
			assertThat(output).containsPattern("\\| " + system + "( \\| [\\d,.]+){4} \\| 4,3\\d\\d \\|");
		}
		assertThat(output).contains("its server started in", "their vacuum took")
			.containsPattern("empty at first( \\| [\\d,.]+){4} \\| \\d{1,2} \\|")
			.containsPattern("\\d +[1-9]\\d* +accept-job.sql");
		Benchmarks.run(Arguments.parse("--only", "sizing", "--case", "long-ttl", "--warm-up", "0", "--scale", "0.001"));
		assertThat(output).containsPattern("a ttl of three days \\| [\\d,]+ \\| 2,59\\d \\|");
	}

	@Test
	@EnabledOnOs(OS.LINUX)
	void measuresTheMemoryOfANodesBackends(CapturedOutput output) throws Exception {
		Benchmarks.run(
				Arguments.parse("--only", "backend-memory", "--scale", "0.01", "--report", "target/backend-memory.md"));
		assertThat(output).containsPattern("also the page \\| 15 \\| [1-9]");
	}

	@Test
	void operatorsAndEffectsReachAllTheirJobs() throws Exception {
		try (BenchmarkDatabase database = new BenchmarkDatabase(Distance.NONE)) {
			DataSource pool = database.pool(4);
			Workhorse node = Workhorse.builder(pool).build();
			List<ToDoubleFunction<OperatorCase>> cases = List.of(OperatorCase::bulkCancel, OperatorCase::bulkRunNow,
					OperatorCase::bulkReschedule, OperatorCase::cancel, OperatorCase::runNow,
					OperatorCase::cancelByTag);
			for (ToDoubleFunction<OperatorCase> each : cases) {
				database.truncate();
				assertThat(each.applyAsDouble(new OperatorCase(node, database.jdbc(), 100))).isPositive();
			}
			OperatorCase withoutJobs = new OperatorCase(node, database.jdbc(), 100);
			database.truncate();
			assertThatIllegalStateException().isThrownBy(withoutJobs::bulkCancel)
				.withMessageStartingWith("Changed 0 of");
			EffectBacklog effects = new EffectBacklog(pool, database.workerPool());
			assertThatNoException().isThrownBy(() -> effects.rate(10, 2, 200));
			assertThatIllegalStateException().isThrownBy(() -> effects.rate(1, 2, 2_000_000))
				.withMessageStartingWith("0 of 1 jobs succeeded");
		}
	}

	@Test
	void measuresSeparateWorkersForAComparisonOfVersions() throws Exception {
		try (BenchmarkDatabase database = new BenchmarkDatabase(Distance.NONE);
				FleetCase fleet = new FleetCase(database.jdbcUrl(), database.jdbc(), Duration.ofMillis(200))) {
			VersionNode.Measured measured = fleet.measure(2, QueueLimit.ORDERED, 200);
			assertThat(measured.details()).hasSameSizeAs(FleetCase.DETAILS).allMatch((figure) -> figure > 0);
			assertThat(VersionNode.Measured.parse(measured.line())).isEqualTo(measured);
		}
	}

	@Test
	void watchesAnIncident(CapturedOutput output) throws Exception {
		Benchmarks.run(Arguments.parse("--only", "watching", "--case", "1,looks", "--rounds", "1", "--millis", "5",
				"--scale", "0.01"));
		assertThat(output).contains("| blocks in a minute, 1 node |", "| ratio of CPU, with one that has none |");
	}

	@Test
	void runsTheDeadLettersOfAnIncidentAgain(CapturedOutput output) throws Exception {
		Benchmarks.run(Arguments.parse("--only", "incident", "--case", "run-again", "--scale", "0.0002"));
		assertThat(output).contains("| run-again | count |", "| run-again | apply |");
	}

	@Test
	void findsJobsByTagKeyAndText(CapturedOutput output) throws Exception {
		Benchmarks
			.run(Arguments.parse("--only", "views", "--case", "erasure,search", "--rounds", "1", "--scale", "0.002"));
		assertThat(output).contains(" jobs by their tag |", "| the oldest job, by its held key |", "| 200 children |",
				"| 100 jobs of 5 kB |");
	}

	@Test
	void viewsOfThePageCanBeLoaded() throws Exception {
		try (BenchmarkDatabase database = new BenchmarkDatabase(Distance.NONE)) {
			PageViews page = new PageViews(Workhorse.builder(database.pool(2)).build(), database.jdbc());
			assertThatNoException().isThrownBy(() -> page.load(List.of("queues", "queue-usage")));
		}
	}

	@Test
	void printsSingleCasesAndKeepsThemOutOfTheReport(@TempDir Path directory, CapturedOutput output) throws Exception {
		Path report = directory.resolve("RESULTS.md");
		for (String[] run : new String[][] { { "fleet", "2,none,ordered" }, { "old-snapshot-limits", "rate-limit" },
				{ "paused", "ordered" } }) {
			Benchmarks.run(Arguments.parse("--only", run[0], "--case", run[1], "--statements", "20", "--warm-up", "1",
					"--rounds", "1", "--millis", "30", "--scale", "0.01", "--report", report.toString()));
		}
		assertThat(output)
			.contains("| 2 | db-scheduler |", "| 2 + 2 web | Workhorse |", "| 2 | Workhorse, `ordered` |",
					"of no limit", "of db-scheduler", "Not steady after the warm-up", "| `rate-limit` |",
					"Parked 1,000 jobs", ".sql")
			.doesNotContain("| 1 | Workhorse", "Workhorse, `concurrency-per-key`", "| none |");
		assertThat(report).doesNotExist();
	}

}
