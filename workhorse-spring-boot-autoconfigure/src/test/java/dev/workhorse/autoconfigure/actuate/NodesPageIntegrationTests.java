package dev.workhorse.autoconfigure.actuate;

import javax.sql.DataSource;

import dev.workhorse.autoconfigure.WorkhorseAutoConfiguration;
import dev.workhorse.internal.setup.SetupWarning;
import dev.workhorse.internal.setup.SetupWarnings;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.datasource.DelegatingDataSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The set-up of all nodes on the page.
 */
@Tag(Kind.BROWSER)
class NodesPageIntegrationTests {

	@RegisterExtension
	static final PageFixture page = new PageFixture(Shop.class, "workhorse.worker.name=worker-1",
			"workhorse.retention.failed=30d");

	private final ApplicationContextRunner webNode = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(WorkhorseAutoConfiguration.class))
		.withBean(DataSource.class, () -> new DelegatingDataSource(page.bean(DataSource.class)))
		.withPropertyValues("workhorse.worker.name=web-1", "workhorse.worker.enabled=false",
				"workhorse.worker.connections=0");

	@Test
	void nodeWithoutAWorkerIsNamedWithItsWarning() {
		SetupWarnings warnings = new SetupWarnings();
		warnings.report(SetupWarning.DROPPED_CONTEXT, "The baggage is too long");
		this.webNode.withBean(SetupWarnings.class, () -> warnings).run((context) -> {
			assertThat(page.open("nodes").awaitText("dropped-context on web-1"))
				.containsSubsequence("dropped-context on web-1", "The baggage is too long");
			page.inspect("node-setups");
		});
	}

	@Test
	void nodesWithOtherRetentionsAreOnlyListed() {
		this.webNode.withPropertyValues("workhorse.retention.failed=7d")
			.run((context) -> assertThat(page.open("nodes").awaitText("web-1"))
				.contains("web-1\tno worker\t0\t", "worker-1\truns jobs\t0\t")
				.doesNotContain("dropped-context"));
	}

	@SpringBootConfiguration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Shop {

	}

}
