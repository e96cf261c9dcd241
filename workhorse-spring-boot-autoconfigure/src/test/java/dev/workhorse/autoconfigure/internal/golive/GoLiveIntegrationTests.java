package dev.workhorse.autoconfigure.internal.golive;

import java.time.Duration;
import java.util.List;

import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.internal.loop.NodeClock;
import dev.workhorse.runtime.CleanUps;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.actuate.autoconfigure.endpoint.EndpointAutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The log line and the property.
 */
@ExtendWith(OutputCaptureExtension.class)
class GoLiveIntegrationTests {

	private static TestDatabase database;

	private final ApplicationContextRunner application = TestJobStore.application(database);

	@BeforeAll
	static void createDatabase() {
		database = TestJobStore.migratedDatabase();
	}

	@AfterAll
	static void dropDatabase() {
		database.close();
	}

	@Test
	void workerLogsTheOpenChecksOnceAfterAMinute(CapturedOutput output) {
		this.application.withPropertyValues("workhorse.go-live.accept=primary").run((context) -> {
			Workhorse workhorse = context.getBean(Workhorse.class);
			CleanUps.runTwice(workhorse);
			assertThat(lines(output)).isEmpty();
			NodeClock.advance(Duration.ofMinutes(1));
			CleanUps.runTwice(workhorse);
			assertThat(lines(output)).singleElement()
				.asString()
				.contains("INFO", "[workhorse-maintenance]", "open [metrics, ", "socket-timeout", "under Nodes")
				.doesNotContain("primary", "unknown");
		});
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void nodeWithoutAWorkerLogsNothing(CapturedOutput output) {
		this.application.withPropertyValues("workhorse.worker.enabled=false").run((context) -> {
			NodeClock.advance(Duration.ofMinutes(1));
			CleanUps.runTwice(context.getBean(Workhorse.class));
			assertThat(lines(output)).isEmpty();
		});
	}

	private static List<String> lines(CapturedOutput output) {
		return output.toString().lines().filter((line) -> line.contains("Go-live check")).toList();
	}

	@Test
	void acceptedCheckIsNotOpen() {
		this.application.withConfiguration(AutoConfigurations.of(EndpointAutoConfiguration.class))
			.withPropertyValues("management.endpoints.web.exposure.include=workhorse",
					"workhorse.go-live.accept=primary, statement-timeout")
			.run((context) -> {
				Answer answer = Answer.of(context);
				assertThat(answer.status("primary")).isEqualTo("accepted");
				assertThat(answer.status("statement-timeout")).isEqualTo("met");
				assertThat(answer.open()).contains("metrics").hasSize((int) answer.report().open());
			});
	}

	@ParameterizedTest
	@ValueSource(strings = { "metrcs", "login" })
	@Tag(Kind.EXHAUSTIVE)
	void unknownNameFailsTheStart(String name) {
		this.application.withPropertyValues("workhorse.go-live.accept=primary," + name)
			.run((context) -> assertThat(context).getFailure()
				.rootCause()
				.hasMessageContainingAll("There is no go-live check '" + name + "'", "workhorse.go-live.accept",
						"metrics"));
	}

}
