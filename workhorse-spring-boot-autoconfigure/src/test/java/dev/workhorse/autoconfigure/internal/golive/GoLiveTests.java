package dev.workhorse.autoconfigure.internal.golive;

import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

import com.fasterxml.jackson.databind.ObjectMapper;
import org.junit.jupiter.api.Test;

import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.predicate.RuntimeHintsPredicates;
import org.springframework.boot.health.actuate.endpoint.HealthEndpointGroup;

import static org.assertj.core.api.Assertions.assertThat;

class GoLiveTests {

	private final List<String> names = GoLive.CHECKS.stream().map(Check::name).toList();

	@Test
	void referenceHasARowForEachCheck() throws IOException {
		String page = Files.readString(Path.of("../docs/reference/go-live.md"));
		assertThat(Pattern.compile("(?m)^\\| `([a-z-]+)` \\|")
			.matcher(page.split("## Checks", 2)[1])
			.results()
			.map((row) -> row.group(1))).containsExactlyElementsOf(this.names);
	}

	@Test
	void editorSuggestsEachCheck() throws IOException {
		Path metadata = Path.of("src/main/resources/META-INF/additional-spring-configuration-metadata.json");
		assertThat(new ObjectMapper().readTree(metadata.toFile()).path("hints"))
			.filteredOn((hint) -> hint.path("name").asText().equals(GoLiveProperties.ACCEPT))
			.singleElement()
			.satisfies((hint) -> assertThat(hint.findValuesAsText("value")).isEqualTo(this.names));
	}

	@Test
	void nativeImageKeepsTheStatementsAndWhatIsCalledByReflection() throws NoSuchMethodException {
		RuntimeHints hints = new RuntimeHints();
		new GoLiveRuntimeHints().registerHints(hints, getClass().getClassLoader());
		assertThat(RuntimeHintsPredicates.resource()
			.forResource("dev/workhorse/autoconfigure/internal/golive/find-settings.sql")).accepts(hints);
		for (Method method : List.of(HealthEndpointGroup.class.getMethod("isMember", String.class),
				GoLiveReport.Entry.class.getMethod("snippets"))) {
			assertThat(RuntimeHintsPredicates.reflection().onMethodInvocation(method)).accepts(hints);
		}
	}

}
