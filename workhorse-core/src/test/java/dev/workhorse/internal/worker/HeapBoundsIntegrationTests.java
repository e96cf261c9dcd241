package dev.workhorse.internal.worker;

import java.time.Duration;

import dev.workhorse.CoreDatabase;
import dev.workhorse.testsupport.ChildJvm;
import dev.workhorse.testsupport.Nightly;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

@Nightly
class HeapBoundsIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	@Test
	void smallHeapFinishesWorkWithinTheBoundsAndRefusesTheRest() {
		try (ChildJvm child = ChildJvm.of(BoundsJvm.class)
			.jvmArgs("-Xmx256m", "-XX:-UseSerialGC", "-XX:+UseG1GC", "-XX:+ExitOnOutOfMemoryError")
			// the optimizing compiler pays off on this much JSON
			.jvmArgs("-XX:TieredStopAtLevel=4")
			.args(database.database().jdbcUrl())
			.start()) {
			assertThat(child.exitCode(Duration.ofMinutes(5))).as(() -> String.join("\n", child.lines())).isZero();
		}
	}

}
