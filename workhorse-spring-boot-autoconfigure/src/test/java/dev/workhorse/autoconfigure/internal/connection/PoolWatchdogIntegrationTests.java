package dev.workhorse.autoconfigure.internal.connection;

import java.time.Duration;

import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.testsupport.ChildJvm;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledForJreRange;
import org.junit.jupiter.api.condition.JRE;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Each hang has a JVM of its own, because it stops all virtual threads.
 */
@Tag(Kind.PROCESS)
@EnabledForJreRange(min = JRE.JAVA_21)
class PoolWatchdogIntegrationTests {

	@AutoClose
	private final TestDatabase database = TestJobStore.migratedDatabase();

	@ParameterizedTest
	@ValueSource(ints = { 1, 2 })
	void interruptedHandlersReturn(int processors) {
		try (ChildJvm application = ChildJvm.of(InterruptedHandlersJvm.class)
			.jvmArgs("-XX:ActiveProcessorCount=" + processors)
			.args(this.database.jdbcUrl(), "TIMEOUT", "CANCEL", "SHUTDOWN")
			.start()) {
			assertThat(application.exitCode(Duration.ofMinutes(5))).as(() -> String.join("\n", application.lines()))
				.isZero();
		}
	}

}
