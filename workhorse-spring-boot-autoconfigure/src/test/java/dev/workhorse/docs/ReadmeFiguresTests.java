package dev.workhorse.docs;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.stream.Stream;

import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The README shows both costs of the benchmark {@code day}, as they were measured.
 */
@NullMarked
class ReadmeFiguresTests {

	@ParameterizedTest
	@CsvSource({ "Workhorse, 1", "JobRunr, 2", "DBOS, 3", "db-scheduler, 4" })
	void cpuAndWalWithADayOfJobsAreThoseOfTheBenchmark(String system, int column) {
		String benchmarks = Book.read(Book.root().resolve("benchmarks/RESULTS.md"));
		List<String> measured = row(benchmarks.substring(benchmarks.indexOf("<!-- benchmark: day -->")),
				"| " + system + " |");
		String readme = Book.read(Book.root().resolve("README.md"));
		assertThat(row(readme, "with a day of jobs stored").get(column)).isEqualTo(thousands(measured.get(1)) + " ms");
		assertThat(row(readme, "| WAL").get(column)).isEqualTo(thousands(measured.get(4)) + " kB");
	}

	private static List<String> row(String page, String text) {
		String row = page.lines()
			.filter((line) -> line.startsWith("|") && line.contains(text))
			.findFirst()
			.orElseThrow();
		return Stream.of(row.substring(1).split("\\|", -1)).map(String::strip).toList();
	}

	private static BigDecimal thousands(String figure) {
		return new BigDecimal(figure.replace(",", "")).movePointLeft(3).setScale(1, RoundingMode.HALF_UP);
	}

}
