package dev.workhorse.sample.imports;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.UUID;

import com.jayway.jsonpath.JsonPath;
import dev.workhorse.sample.imports.WebhookImports.Imported;
import dev.workhorse.test.JobTester;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.webmvc.test.autoconfigure.AutoConfigureMockMvc;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.transaction.annotation.Transactional;

import static org.assertj.core.api.Assertions.assertThat;

@SpringBootTest(properties = "sample.feed=false")
@AutoConfigureMockMvc
@Transactional
@Tag(Kind.PROCESS)
class ImportsIntegrationTests {

	@Autowired
	private MockMvcTester shop;

	@Autowired
	private JobTester jobs;

	@Autowired
	private WebhookImports imports;

	@ParameterizedTest
	@ValueSource(strings = { "%s\n%s", "\uFEFF%s\r\n%s\r\n", "\uFEFF\n%s\n\n%s\n" })
	void everyLineIsReadHoweverTheFileWasSaved(String layout) throws Exception {
		String file = layout.formatted("{\"event\": \"push\"}", "{\"event\": \"fork\"}");
		String answer = this.shop.post()
			.uri("/imports/file")
			.contentType("application/x-ndjson")
			.content(file.getBytes(StandardCharsets.UTF_8))
			.exchange()
			.getResponse()
			.getContentAsString();
		this.jobs.runDue();
		assertThat(this.imports.summaries(UUID.fromString(JsonPath.read(answer, "$.jobId"))))
			.containsExactly(new Imported(2, 2));
		this.jobs.advance(Duration.ofDays(30));
		assertThat(this.shop.post()
			.uri("/imports/file")
			.contentType("application/x-ndjson")
			.content(file.getBytes(StandardCharsets.UTF_8))).bodyJson()
			.extractingPath("$.outcome")
			.isEqualTo("replayed");
	}

}
