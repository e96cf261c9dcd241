package dev.workhorse.benchmarks;

import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

import dev.workhorse.autoconfigure.WorkhorseAutoConfiguration;
import dev.workhorse.autoconfigure.health.WorkhorseHealthContributorAutoConfiguration;
import dev.workhorse.autoconfigure.metrics.WorkhorseMetricsAutoConfiguration;
import dev.workhorse.handler.JobHandler;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.context.annotation.Bean;

/**
 * An application with Workhorse's default settings, whose health is checked every five
 * seconds. Its handler is so slow that a backlog stays.
 */
@ImportAutoConfiguration({ DataSourceAutoConfiguration.class, DataSourceTransactionManagerAutoConfiguration.class,
		WorkhorseAutoConfiguration.class, WorkhorseMetricsAutoConfiguration.class,
		WorkhorseHealthContributorAutoConfiguration.class })
class WatchingNode {

	static void start(String url) {
		// The class path of another version has the sample application's properties.
		HealthIndicator health = new SpringApplicationBuilder(WatchingNode.class).web(WebApplicationType.NONE)
			.properties("spring.config.name=none", "spring.main.banner-mode=off", "spring.datasource.url=" + url,
					"spring.datasource.hikari.maximum-pool-size=4")
			.run()
			.getBean(HealthIndicator.class);
		ScheduledFuture<?> unused = Executors.newSingleThreadScheduledExecutor()
			.scheduleAtFixedRate(health::health, 0, 5, TimeUnit.SECONDS);
	}

	@Bean
	static SimpleMeterRegistry meterRegistry() {
		return new SimpleMeterRegistry();
	}

	@JobHandler(WatchingCase.TYPE)
	void sync(String order) throws InterruptedException {
		TimeUnit.SECONDS.sleep(20);
	}

}
