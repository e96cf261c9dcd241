package dev.workhorse.testsupport;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link BuildSummary}.
 */
class BuildSummaryTests {

	private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

	@TempDir
	private Path root;

	@Test
	void testsOfThisBuildAreCountedAndSkippedOnesNamed() throws Exception {
		report("core", "Quick", "<testcase/><testcase><skipped/></testcase>", START);
		report("core/nested", "Slow", "<testcase/><testcase/>", START.plusSeconds(1));
		report("core", "OfAnEarlierBuild", "<testcase/>", START.minusSeconds(1));
		assertThat(BuildSummary.describeTests(this.root, START)).map(String::strip)
			.startsWith("3 tests ran.")
			.endsWith("1  Quick")
			.hasSize(3);
	}

	@Test
	void kindsThatDidNotRunAreNamedWithTheirOptions() {
		assertThat(String.join("\n", BuildSummary.describeOmissions("none() | cost | none() | process")))
			.contains("-Pschema", "-Pbrowser", "-Pcompatibility", "-Plint", ".ci/changed", ".ci/run")
			.doesNotContain("-Pcost", "-Pprocess");
	}

	@Test
	void buildWithoutAFilterLeavesNothingOut() {
		assertThat(BuildSummary.describeOmissions("")).containsExactly("This build left out no kind of test.");
	}

	private void report(String module, String name, String tests, Instant written) throws IOException {
		Path file = Files.createDirectories(this.root.resolve(module + "/target/surefire-reports"))
			.resolve("TEST-" + name + ".xml");
		Files.writeString(file, "<testsuite name='%s'>%s</testsuite>".formatted(name, tests));
		Files.setLastModifiedTime(file, FileTime.from(written));
	}

}
