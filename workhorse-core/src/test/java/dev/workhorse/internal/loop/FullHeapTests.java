package dev.workhorse.internal.loop;

import dev.workhorse.testsupport.ChildJvm;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that loops survive a heap that is really full, in a small JVM of their own.
 */
@Tag(Kind.PROCESS)
class FullHeapTests {

	@Test
	void loopsKeepRetryingWhileTheHeapIsFullAndRecoverAfterwards() {
		try (ChildJvm jvm = ChildJvm.of(FullHeapJvm.class)
			.jvmArgs("-Xms16m", "-Xmx16m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1")
			.start()) {
			assertThat(jvm.awaitLine("Loops:")).endsWith("Loops: 5 retried, 5 recovered");
		}
	}

}
