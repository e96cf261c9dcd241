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
 * The README shows the costs of the benchmark {@code steady}, as they were measured.
 */
@NullMarked
class ReadmeFiguresTests {

	@ParameterizedTest
	@CsvSource({ "Workhorse, 1", "JobRunr, 2", "DBOS, 3", "db-scheduler, 4" })
	void cpuAtBothRatesIsThatOfTheBenchmark(String system, int column) {
		String readme = Book.read(Book.root().resolve("README.md"));
		assertThat(row(readme, "database CPU for a job").get(column)).isEqualTo(measuredCpu(system, 200));
		assertThat(row(readme, "at 50 a second").get(column)).isEqualTo(measuredCpu(system, 50));
	}

	private static String measuredCpu(String system, int jobsASecond) {
		String benchmarks = Book.read(Book.root().resolve("benchmarks/RESULTS.md"));
		String cell = row(benchmarks, "| %d | %s |".formatted(jobsASecond, system)).get(3);
		return thousands(cell.substring(0, cell.indexOf(' '))) + " ms";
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
