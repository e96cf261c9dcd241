package dev.workhorse.boot3;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.w3c.dom.Node;
import org.xmlunit.builder.Input;
import org.xmlunit.xpath.JAXPXPathEngine;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Keeps the metadata that Gradle reads for each starter in step with its published POM.
 */
class GradleMetadataTests {

	private static final String REQUIRED = "/pom:project/pom:dependencies/pom:dependency"
			+ "[not(pom:optional = 'true' or pom:scope = 'provided')]/pom:artifactId";

	@ParameterizedTest
	@ValueSource(strings = { "workhorse-spring-boot-starter", "workhorse-spring-boot-starter-test" })
	void gradleGetsTheDependenciesOfThePom(String starter) throws IOException {
		Path target = Path.of("../..", starter, "target");
		String pom = Files.readString(target.resolve(".flattened-pom.xml"));
		assertThat(pom).containsOnlyOnce("<!-- do_not_remove: published-with-gradle-metadata -->");
		JsonNode dependencies = new ObjectMapper().readTree(target.resolve("module.json").toFile())
			.at("/variants/0/dependencies");
		List<String> modules = dependencies.valueStream().map((module) -> module.path("module").asText()).toList();
		JAXPXPathEngine xpath = new JAXPXPathEngine();
		xpath.setNamespaceContext(Map.of("pom", "http://maven.apache.org/POM/4.0.0"));
		assertThat(xpath.selectNodes(REQUIRED, Input.fromString(pom).build())).map(Node::getTextContent)
			.isNotEmpty()
			.containsExactlyElementsOf(modules);
	}

}
