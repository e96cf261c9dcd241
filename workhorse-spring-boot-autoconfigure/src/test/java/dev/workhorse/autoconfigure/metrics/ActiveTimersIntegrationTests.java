package dev.workhorse.autoconfigure.metrics;

import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.autoconfigure.WorkhorseAutoConfiguration;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.TestDatabase;
import io.micrometer.core.instrument.LongTaskTimer;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.observation.DefaultMeterObservationHandler;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.micrometer.metrics.autoconfigure.MetricsAutoConfiguration;
import org.springframework.boot.micrometer.observation.autoconfigure.ObservationAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

@EnabledIf("isBoot42OrLater")
class ActiveTimersIntegrationTests {

	private static final String PROPERTY = "management.metrics.observations.include-active-long-task-timer";

	@AutoClose
	private static final TestDatabase database = TestJobStore.migratedDatabase();

	private final SimpleMeterRegistry meters = new SimpleMeterRegistry();

	private final ApplicationContextRunner withoutMeterHandler = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(DataSourceAutoConfiguration.class, ObservationAutoConfiguration.class,
				WorkhorseAutoConfiguration.class, WorkhorseMetricsAutoConfiguration.class))
		.withPropertyValues(TestJobStore.properties(database))
		.withPropertyValues("workhorse.worker.enabled=false")
		.withBean(MeterRegistry.class, () -> this.meters);

	private final ApplicationContextRunner runner = this.withoutMeterHandler
		.withConfiguration(AutoConfigurations.of(MetricsAutoConfiguration.class));

	@Test
	void onlyWorkhorseGetsTimersByDefault() {
		this.runner.run((context) -> {
			assertCountedOnce(context, "workhorse.request");
			assertCountedOnce(context, "workhorse.attempt");
			assertNoTimer(context, "other");
		});
	}

	@Test
	void propertyTurnsTimersOff() {
		this.runner.withPropertyValues(PROPERTY + "=false")
			.run((context) -> assertNoTimer(context, "workhorse.attempt"));
	}

	@Test
	@SuppressWarnings("deprecation")
	@Tag(Kind.EXHAUSTIVE)
	void timerOfTheMeterHandlerIsNotCountedTwice() {
		this.withoutMeterHandler
			.withBean(DefaultMeterObservationHandler.class, () -> new DefaultMeterObservationHandler(this.meters))
			.run((context) -> assertCountedOnce(context, "workhorse.attempt"));
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void timersNeedAMeterHandler() {
		this.withoutMeterHandler.run((context) -> assertNoTimer(context, "workhorse.attempt"));
	}

	private void assertCountedOnce(ApplicationContext context, String name) {
		Observation observation = start(context, name);
		LongTaskTimer timer = this.meters.get(name + ".active").tag("queue", "mail").longTaskTimer();
		assertThat(timer.activeTasks()).isOne();
		observation.stop();
		assertThat(timer.activeTasks()).isZero();
	}

	private void assertNoTimer(ApplicationContext context, String name) {
		start(context, name).stop();
		assertThat(this.meters.find(name + ".active").meters()).isEmpty();
	}

	private static Observation start(ApplicationContext context, String name) {
		return Observation.createNotStarted(name, context.getBean(ObservationRegistry.class))
			.lowCardinalityKeyValue("queue", "mail")
			.start();
	}

	static boolean isBoot42OrLater() {
		return !SpringBootVersion.getVersion().matches("4\\.[01]\\..*");
	}

}
