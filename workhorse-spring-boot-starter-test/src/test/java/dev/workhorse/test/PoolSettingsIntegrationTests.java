package dev.workhorse.test;

import java.time.Duration;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.Queue;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * An application whose pool does not commit by itself, and whose driver prepares every
 * statement.
 */
@SpringBootTest(classes = PoolSettingsIntegrationTests.Application.class,
		properties = { "spring.datasource.hikari.auto-commit=false",
				"spring.datasource.hikari.data-source-properties.prepareThreshold=-1" })
@AutoConfigureWorkhorse
@Tag(Kind.EXHAUSTIVE)
class PoolSettingsIntegrationTests {

	@Autowired
	private JobTester jobs;

	@Autowired
	private Queue queue;

	@RepeatedTest(2)
	void storeIsEmptiedAndItsClockMoves() {
		assertThat(this.jobs).hasEnqueuedNothing();
		this.queue.enqueue("remind", null, EnqueueOptions.defaults().delay(Duration.ofDays(1)));
		assertThat(this.jobs.runDue()).isZero();
		assertThat(this.jobs.advance(Duration.ofDays(1))).isOne();
	}

	@ImportAutoConfiguration(DataSourceAutoConfiguration.class)
	static class Application {

		@JobHandler("remind")
		void remind() {
		}

	}

}
