package dev.workhorse.autoconfigure;

import dev.workhorse.runtime.WorkhorseBuilder;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link PropertyAdvice}.
 */
@ExtendWith(OutputCaptureExtension.class)
class PropertyAdviceIntegrationTests {

	@AutoClose
	private static final TestDatabase database = TestJobStore.migratedDatabase();

	private final ApplicationContextRunner application = TestJobStore.application(database)
		.withBean(WorkhorseCustomizer.class, () -> WorkhorseBuilder::manual);

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void graceThatFitsKubernetesIsNotMentioned(CapturedOutput output) {
		this.application
			.withPropertyValues("workhorse.worker.shutdown-grace=20s", "spring.main.cloud-platform=kubernetes")
			.run((context) -> assertThat(context).hasNotFailed());
		assertThat(output).doesNotContain("shutdown-grace", "terminationGracePeriodSeconds");
	}

	@Test
	void longGraceOnKubernetesNamesItsOwnLimit(CapturedOutput output) {
		ApplicationContextRunner patient = this.application.withPropertyValues("workhorse.worker.shutdown-grace=1m");
		patient.withPropertyValues("spring.main.cloud-platform=none")
			.run((context) -> assertThat(output).doesNotContain("terminationGracePeriodSeconds"));
		patient.withPropertyValues("spring.main.cloud-platform=kubernetes")
			.run((context) -> assertThat(output).contains("70 seconds", "terminationGracePeriodSeconds"));
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void nodeWithoutAWorkerSpeaksOfRetentionOnlyIfItsOwnIsOverruled(CapturedOutput output) {
		ApplicationContextRunner web = this.application.withPropertyValues("workhorse.worker.enabled=false");
		this.application.withPropertyValues("workhorse.retention.succeeded=90d", "spring.application.name=shop")
			.run((worker) -> {
				web.run((context) -> assertThat(output).doesNotContain("retention"));
				web.withPropertyValues("workhorse.retention.succeeded=7d")
					.run((context) -> assertThat(output).contains("'succeeded=90d of shop [] workers' applies"));
			});
	}

}
