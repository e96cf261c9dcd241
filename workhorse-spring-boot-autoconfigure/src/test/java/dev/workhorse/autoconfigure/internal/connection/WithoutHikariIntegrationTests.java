package dev.workhorse.autoconfigure.internal.connection;

import java.time.Duration;

import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.testsupport.ChildJvm;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * HikariCP is optional. Only a JVM of its own can really lack it.
 */
@Tag(Kind.PROCESS)
class WithoutHikariIntegrationTests {

	@AutoClose
	private final TestDatabase database = TestJobStore.migratedDatabase();

	@Test
	void applicationStartsAndRunsAJob() {
		try (ChildJvm application = ChildJvm.of(WithoutHikariJvm.class)
			.without("HikariCP")
			// the verifier loads classes, too
			.jvmArgs("-XX:+UnlockDiagnosticVMOptions", "-XX:+BytecodeVerificationRemote")
			.args(this.database.jdbcUrl())
			.start()) {
			assertThat(application.exitCode(Duration.ofMinutes(5))).as(() -> String.join("\n", application.lines()))
				.isZero();
		}
	}

}
