package dev.workhorse.docs;

import com.zaxxer.hikari.HikariDataSource;
import dev.workhorse.autoconfigure.WorkhorseCustomizer;

import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
class WorkerPoolConfiguration {

	// tag::pool[]
	@Bean(defaultCandidate = false)
	@ConfigurationProperties("shop.worker-pool")
	HikariDataSource workerPool() {
		return new HikariDataSource();
	}

	@Bean
	WorkhorseCustomizer useWorkerPool(@Qualifier("workerPool") HikariDataSource pool) {
		return (builder) -> builder.workerDataSource(pool);
	}
	// end::pool[]

}
