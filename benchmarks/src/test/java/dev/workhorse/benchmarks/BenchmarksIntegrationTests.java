package dev.workhorse.benchmarks;

import java.nio.file.Path;

import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs a few workloads for a moment, so that they cannot rot. What they measure means
 * nothing here.
 */
@Tag(Kind.COST)
@ExtendWith(OutputCaptureExtension.class)
class BenchmarksIntegrationTests {

	@Test
	void writesItsReport(@TempDir Path directory) throws Exception {
		Path report = directory.resolve("performance.md");
		Benchmarks.run(Arguments.parse("--only", "requests,steady,enqueue,single,events,old-transaction,idle",
				"--warm-up", "1", "--rounds", "1", "--millis", "30", "--scale", "0.01", "--report", report.toString()));
		assertThat(report).content()
			.contains("<!-- benchmark: enqueue -->", "| new key | 16 |", "of db-scheduler",
					"| repeat of a key that another node accepted | 16 |", "| 200 | Workhorse |",
					"| 200, in a transaction | Workhorse |", "| 200, from a web node | db-scheduler |",
					"| new key | 16 | see [requests](#requests) |",
					"| replay of one key | 16 | see [requests](#requests) |",
					"| batches of 1,000 new keys | 1 | see [requests](#requests) |", "of JobRunr", ", JobRunr ",
					"| replacement by debounce |", "<!-- benchmark: events -->",
					"of a row and an event, Spring Modulith", "<!-- benchmark: old-transaction -->",
					"1,000 jobs, all of them", "<!-- benchmark: idle -->", "| retries |");
		assertThat(directory.resolve("images/performance-enqueue.svg")).exists();
	}

	@Test
	void printsSingleCasesAndKeepsThemOutOfTheReport(@TempDir Path directory, CapturedOutput output) throws Exception {
		Path report = directory.resolve("performance.md");
		for (String[] run : new String[][] { { "fleet", "3,200" }, { "old-snapshot-limits", "ordered,rate-limit" } }) {
			Benchmarks.run(Arguments.parse("--only", run[0], "--case", run[1], "--statements", "20", "--warm-up", "0",
					"--millis", "30", "--scale", "0.01", "--report", report.toString()));
		}
		assertThat(output)
			.contains("| identical | 3 | 200 | db-scheduler |", "| workers | 3 | 200 | Workhorse |",
					"| per-key | 3 | 200 | Workhorse |", "| `ordered` |", "| `rate-limit` |", ".sql")
			.doesNotContain("| per-key | 3 | 200 | db-scheduler |", "| workers | 10 |", "| none |");
		assertThat(report).doesNotExist();
	}

}
