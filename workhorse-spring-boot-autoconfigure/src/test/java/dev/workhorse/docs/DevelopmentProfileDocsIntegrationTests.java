package dev.workhorse.docs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;

import dev.workhorse.Queue;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.http.MediaType;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.web.context.WebApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The two files of properties in the guide.
 */
@Tag(Kind.DOCS)
class DevelopmentProfileDocsIntegrationTests {

	@AutoClose
	private static final TestDatabase database = TestJobStore.migratedDatabase();

	@TempDir
	private Path resources;

	@Test
	void developerSeesPayloadsAndActs() throws IOException {
		try (ConfigurableApplicationContext shop = start("dev")) {
			MockMvcTester browser = MockMvcTester.from((WebApplicationContext) shop);
			UUID job = shop.getBean(Queue.class).enqueue("mail", "private");
			assertThat(browser.get().uri("/actuator/workhorse").accept(MediaType.TEXT_HTML)).bodyText()
				.contains("data-actions=\"true\"");
			assertThat(browser.get().uri("/actuator/workhorse/jobs/" + job)).bodyText().contains("private");
		}
	}

	@Test
	void deployedApplicationRefusesStrangersAndShowsOthersNoValuesOrActions() throws IOException {
		try (ConfigurableApplicationContext shop = start()) {
			MockMvcTester browser = MockMvcTester.from((WebApplicationContext) shop);
			String job = "/actuator/workhorse/jobs/" + shop.getBean(Queue.class).enqueue("mail", "private");
			assertThat(browser.get().uri(job)).hasStatus(403);
			assertThat(browser.get().uri(job).principal(() -> "ada")).hasStatusOk()
				.bodyText()
				.doesNotContain("private");
			assertThat(browser.post()
				.uri(job)
				.principal(() -> "ada")
				.contentType(MediaType.APPLICATION_JSON)
				.content("{\"action\": \"cancel\", \"reason\": \"test\"}")).hasStatus(405);
		}
	}

	private ConfigurableApplicationContext start(String... profiles) throws IOException {
		String[] blocks = Book.read(Book.root().resolve("docs/getting-started.md")).split("```properties\n", -1);
		Files.writeString(this.resources.resolve("application.properties"),
				blocks[1].split("```", 2)[0].replaceAll("spring\\..*", ""));
		Files.writeString(this.resources.resolve("application-dev.properties"), blocks[2].split("```", 2)[0]);
		return new SpringApplicationBuilder(Application.class).profiles(profiles)
			.properties(TestJobStore.dataSourceProperties(database))
			.properties("spring.config.location=" + this.resources.toUri(), "server.port=0",
					"spring.main.banner-mode=off", "spring.flyway.enabled=false", "spring.liquibase.enabled=false",
					"workhorse.worker.enabled=false")
			.run();
	}

	@SpringBootConfiguration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

	}

}
