package dev.workhorse.autoconfigure.metrics;

import java.time.Duration;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;

/**
 * Configuration properties for Workhorse's gauges.
 *
 * @param interval How often to count jobs and keys for metrics, from 1 second to 1 day.
 * Nodes share the counts. Set to 0 to disable counting
 * @param perStore Whether to tag the gauges of jobs and keys with their job store, if
 * there are several
 */
@ConfigurationProperties("workhorse.metrics")
record WorkhorseMetricsProperties(@DefaultValue("30s") Duration interval, @DefaultValue("false") boolean perStore) {

	WorkhorseMetricsProperties {
		boolean valid = interval.isZero()
				|| (interval.compareTo(Duration.ofSeconds(1)) >= 0 && interval.compareTo(Duration.ofDays(1)) <= 0);
		if (!valid) {
			throw new InvalidConfigurationPropertyValueException("workhorse.metrics.interval", interval,
					"'workhorse.metrics.interval' must be 0 or 1 second to 1 day");
		}
	}

}
