package dev.workhorse.internal.durable;

import dev.workhorse.CoreDatabase;
import dev.workhorse.testsupport.ChildJvm;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Long handlers on a heap of 256 MB.
 */
@Tag(Kind.COST)
class LongLoopsIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.unused();

	@Test
	void agentAndImportFitAndTooManyStepsNameTheHeap() {
		try (ChildJvm jvm = ChildJvm.of(LongLoopsJvm.class)
			.jvmArgs("-Xmx256m", "-XX:+ExitOnOutOfMemoryError", "-XX:TieredStopAtLevel=1")
			.args(database.database().jdbcUrl())
			.start()) {
			assertThat(jvm.awaitLine("agent: ")).endsWith(" " + 2 * LongLoopsJvm.ROUNDS);
			assertThat(jvm.awaitLine("50000 steps: ")).endsWith("null");
			assertThat(jvm.awaitLine("300000 steps: ")).contains("InvalidRequestException", "raise the max heap");
		}
	}

}
