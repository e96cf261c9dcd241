package dev.workhorse.growth;

import dev.workhorse.CoreDatabase;
import dev.workhorse.testsupport.ChildJvm;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

@Tag(Kind.COST)
class HeapBoundsIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.unused();

	@Test
	void smallHeapFinishesWorkWithinTheBoundsAndRefusesTheRest() {
		runInSmallHeap(BoundsJvm.class);
	}

	@Test
	void listsOfLargeItemsAreBoundedInBytes() {
		runInSmallHeap(ListBoundsJvm.class);
	}

	private static void runInSmallHeap(Class<?> program) {
		try (ChildJvm child = ChildJvm.of(program)
			.jvmArgs("-Xmx256m", "-XX:-UseSerialGC", "-XX:+UseG1GC", "-XX:+ExitOnOutOfMemoryError")
			// the optimizing compiler pays off on this much JSON
			.jvmArgs("-XX:TieredStopAtLevel=4")
			.args(database.database().jdbcUrl())
			.start()) {
			assertThat(child.exitCode()).as(() -> String.join("\n", child.lines())).isZero();
		}
	}

}
