package dev.workhorse.testsupport;

import java.time.Duration;
import java.util.List;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link GateCost}.
 */
class GateCostTests {

	@Test
	void eachKindAndTheRestAreShownInUnitsOfTheMeanWorkload() {
		List<String> steps = List.of("1.250 0.250 workload", "8.000 2.000 scripts", "2.000 0.500 workload",
				"700.000 100.000 maven", "150.000 50.000 maven");
		List<KindTime> tests = List.of(tests(Kind.DOCS, 100), tests(Kind.PROCESS, 400), tests(Kind.PROCESS, 200));
		assertThat(GateCost.describe(steps, tests)).map((line) -> line.strip().replaceAll(" +", " "))
			.containsExactly("The gate's CPU time. A unit is the fixed workload, which took 2.00 s here.",
					"600 s 300 units tests: process", "300 s 150 units compiling, linters of Java, and the rest",
					"100 s 50 units tests: docs", "10 s 5 units linters of scripts and alerts",
					"1010 s 505 units in all; docs/contributing/tests.md has the budget");
	}

	@Test
	void timesMayHaveADecimalComma() {
		assertThat(GateCost.describe(List.of("1,250 0,250 workload"), List.of()).get(0)).contains("1.50 s");
	}

	private static KindTime tests(String kind, int cpuSeconds) {
		return new KindTime(kind, "Sample", Duration.ZERO, Duration.ofSeconds(cpuSeconds));
	}

}
