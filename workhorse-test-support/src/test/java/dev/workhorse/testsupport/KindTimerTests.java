package dev.workhorse.testsupport;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link KindTimer}, and for what the {@link BuildSummary} makes of its times.
 */
class KindTimerTests {

	@TempDir
	private Path root;

	@Test
	void eachKindOfAClassIsRecorded() throws IOException {
		assertThat(run(Sample.class)).allMatch((time) -> time.testClass().equals(Sample.class.getName()))
			.map(KindTime::kind)
			.containsOnly("(no tag)", Kind.COST);
	}

	@Test
	void parameterizedClassKeepsItsKind() throws IOException {
		assertThat(run(ParameterizedSample.class)).map(KindTime::kind).containsOnly(Kind.BROWSER);
	}

	@Test
	void timesOfAllModulesAreAddedAndTheCostliestComesFirst() throws IOException {
		record("core", Kind.COST, "Plans", 90, 4);
		record("core", Kind.DOCS, "Plans", 1, 2);
		record("starter", Kind.DOCS, "Guide", 10, 3);
		List<KindTime> times = BuildSummary.readTimes(this.root, Instant.EPOCH);
		assertThat(rows(BuildSummary.describeKinds(times))).containsExactly("11 s wall 5 s CPU docs",
				"90 s wall 4 s CPU cost");
		assertThat(rows(BuildSummary.describeClasses(times))).containsExactly("91 s wall 6 s CPU Plans",
				"10 s wall 3 s CPU Guide");
	}

	private List<KindTime> run(Class<?> tests) throws IOException {
		LauncherFactory.create(LauncherConfig.builder().enableTestExecutionListenerAutoRegistration(false).build())
			.execute(LauncherDiscoveryRequestBuilder.request().selectors(DiscoverySelectors.selectClass(tests)).build(),
					new KindTimer(reports("core")));
		return BuildSummary.readTimes(this.root, Instant.EPOCH);
	}

	private void record(String module, String kind, String testClass, int wallSeconds, int cpuSeconds) {
		new KindTime(kind, testClass, Duration.ofSeconds(wallSeconds), Duration.ofSeconds(cpuSeconds))
			.appendTo(reports(module));
	}

	private static List<String> rows(List<String> table) {
		return table.stream().skip(1).map((line) -> line.strip().replaceAll(" +", " ")).toList();
	}

	private Path reports(String module) {
		return this.root.resolve(module + "/target/surefire-reports");
	}

	static class Sample {

		@Test
		void usual() {
		}

		@Test
		@Tag(Kind.COST)
		void costly() {
		}

	}

	@Tag(Kind.BROWSER)
	@ParameterizedClass
	@ValueSource(ints = 1)
	static class ParameterizedSample {

		@Test
		void usual() {
		}

	}

}
