package dev.workhorse.docs;

import java.util.UUID;

import dev.workhorse.Queue;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Checks when a starting node takes jobs, as {@code docs/learning/limits.md} describes.
 */
@Tag(Kind.DOCS)
class StartDocsIntegrationTests {

	@AutoClose
	private final TestDatabase database = TestJobStore.migratedDatabase();

	@Test
	void waitingJobRunsAfterItsBeanIsCreatedAndWithoutWaitingForRunners() {
		Queue queue = Workhorse.builder(this.database.dataSource()).build().queue();
		UUID job = queue.enqueue("price", 1);
		try (ConfigurableApplicationContext context = new SpringApplicationBuilder(Prices.class)
			.web(WebApplicationType.NONE)
			.properties(TestJobStore.properties(this.database))
			.properties("spring.flyway.enabled=false", "spring.liquibase.enabled=false", "spring.main.banner-mode=off")
			.run(job.toString())) {
			assertThat(TestJobStore.awaitFinished(context, job).result()).isEqualTo("\"loaded with the bean\"");
		}
	}

	@SpringBootConfiguration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Prices implements InitializingBean, ApplicationRunner {

		private final BeanFactory beans;

		private volatile String prices = "not loaded";

		Prices(BeanFactory beans) {
			this.beans = beans;
		}

		@Override
		public void afterPropertiesSet() {
			this.prices = "loaded with the bean";
		}

		@Override
		public void run(ApplicationArguments arguments) {
			TestJobStore.awaitFinished(this.beans, UUID.fromString(arguments.getSourceArgs()[0]));
			this.prices = "loaded by the runner";
		}

		@JobHandler("price")
		String price(int article) {
			return this.prices;
		}

	}

}
