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
	 * Applies on Spring Boot 4.2 and later, which is detected by a builder class that is
	 * new in its Micrometer version. If the application sets the property to any value,
	 * this configuration backs off and Spring Boot decides.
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
