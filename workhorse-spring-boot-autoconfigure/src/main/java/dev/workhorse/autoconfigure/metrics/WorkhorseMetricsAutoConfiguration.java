package dev.workhorse.autoconfigure.metrics;

import dev.workhorse.autoconfigure.WorkhorseAutoConfiguration;
import dev.workhorse.autoconfigure.internal.AllIssues;
import dev.workhorse.runtime.Workhorse;
import io.micrometer.core.instrument.MeterRegistry;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/**
 * Auto-configuration for meters about jobs.
 */
@AutoConfiguration(after = WorkhorseAutoConfiguration.class,
		afterName = {
				"org.springframework.boot.micrometer.metrics.autoconfigure.CompositeMeterRegistryAutoConfiguration",
				"org.springframework.boot.actuate.autoconfigure.metrics.CompositeMeterRegistryAutoConfiguration" })
@ConditionalOnClass(MeterRegistry.class)
@ConditionalOnBean({ MeterRegistry.class, Workhorse.class })
@EnableConfigurationProperties(WorkhorseMetricsProperties.class)
@Import(AllIssues.class)
public final class WorkhorseMetricsAutoConfiguration {

	WorkhorseMetricsAutoConfiguration() {
	}

	@Bean
	@ConditionalOnMissingBean
	WorkhorseMetrics workhorseMetrics(MeterRegistry registry) {
		return new WorkhorseMetrics(registry);
	}

	@Bean
	@ConditionalOnMissingBean
	JobStatisticsPoller workhorseJobStatisticsPoller(Workhorse workhorse, AllIssues issues, MeterRegistry registry,
			WorkhorseMetricsProperties properties) {
		return new JobStatisticsPoller(workhorse, issues, registry, properties);
	}

	/**
	 * Keeps Workhorse's long task timers on Spring Boot 4.2 and later, which no longer
	 * records them by default. That version is detected by a builder class that is new in
	 * its Micrometer. If the application sets {@code include-active-long-task-timer} to
	 * any value, this configuration backs off and Spring Boot decides.
	 */
	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(name = "io.micrometer.core.instrument.observation.DefaultMeterObservationHandler$Builder")
	@ConditionalOnProperty(name = "management.metrics.observations.include-active-long-task-timer",
			havingValue = "unset", matchIfMissing = true)
	static class ActiveTimersConfiguration {

		@Bean
		LongTaskTimerHandler workhorseActiveTimers(MeterRegistry registry) {
			return new LongTaskTimerHandler(registry);
		}

	}

}
