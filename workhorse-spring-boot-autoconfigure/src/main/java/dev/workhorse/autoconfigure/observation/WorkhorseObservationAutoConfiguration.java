package dev.workhorse.autoconfigure.observation;

import dev.workhorse.autoconfigure.WorkhorseAutoConfiguration;
import dev.workhorse.runtime.Workhorse;
import io.micrometer.observation.ObservationRegistry;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;

/**
 * Auto-configuration for Micrometer observations of job attempts, and of the calls that
 * enqueue jobs or emit events.
 */
@AutoConfiguration(after = WorkhorseAutoConfiguration.class,
		afterName = { "org.springframework.boot.micrometer.observation.autoconfigure.ObservationAutoConfiguration",
				"org.springframework.boot.actuate.autoconfigure.observation.ObservationAutoConfiguration" })
@ConditionalOnClass(ObservationRegistry.class)
@ConditionalOnBean({ ObservationRegistry.class, Workhorse.class })
public final class WorkhorseObservationAutoConfiguration {

	WorkhorseObservationAutoConfiguration() {
	}

	@Bean
	@ConditionalOnMissingBean
	ObservationInterceptor workhorseObservationInterceptor(ObservationRegistry registry) {
		return new ObservationInterceptor(registry);
	}

}
