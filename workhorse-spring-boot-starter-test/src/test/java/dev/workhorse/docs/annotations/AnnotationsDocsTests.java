package dev.workhorse.docs.annotations;

import java.io.File;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobHandler;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.util.ObjectUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Compares the tables of {@code docs/reference/annotations.md} with the code.
 */
class AnnotationsDocsTests {

	private static final Pattern PROPERTY_DEFAULT = Pattern.compile("(`[^`]+`), from (`workhorse\\.[a-z.-]+`)");

	private static final Pattern CODE = Pattern.compile("`(\\w+)[`(]");

	static List<Class<?>> annotations() throws IOException, ClassNotFoundException {
		List<Class<?>> annotations = new ArrayList<>();
		for (String module : List.of("core", "spring-boot-autoconfigure", "spring-boot-starter-test")) {
			Path root = Path.of("../workhorse-" + module, "src/main/java");
			try (Stream<Path> files = Files.walk(root)) {
				for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
					if (Files.readString(file).contains("\npublic @interface ")) {
						String name = root.relativize(file).toString().replace(".java", "");
						annotations.add(Class.forName(name.replace(File.separatorChar, '.')));
					}
				}
			}
		}
		return annotations;
	}

	@ParameterizedTest
	@MethodSource("annotations")
	void everyElementIsListedWithItsDefault(Class<?> annotation) throws IOException {
		Map<String, String> defaults = table("@" + annotation.getSimpleName());
		assertThat(defaults).containsOnlyKeys(Stream.of(annotation.getDeclaredMethods()).map(Method::getName).toList());
		for (Method element : annotation.getDeclaredMethods()) {
			assertDefault(element, defaults.get(element.getName()));
		}
	}

	@Test
	void everyMethodOfJobContextIsListed() throws IOException {
		assertThat(table("JobContext"))
			.containsOnlyKeys(Stream.of(JobContext.class.getMethods()).map(Method::getName).distinct().toList());
	}

	private static void assertDefault(Method element, String documented) throws IOException {
		Object declared = element.getDefaultValue();
		Matcher property = PROPERTY_DEFAULT.matcher(documented);
		if (declared == null) {
			assertThat(documented).as("%s", element).isEqualTo("required");
		}
		else if (documented.equals("as in `@JobHandler`")) {
			assertThat(declared).as("%s", element)
				.isEqualTo(AnnotationUtils.getDefaultValue(JobHandler.class, element.getName()));
		}
		else if (!ObjectUtils.isEmpty(declared) && !declared.equals(0)) {
			assertThat(documented).as("%s", element).startsWith("`" + declared + "`");
		}
		else if (property.matches()) {
			// PropertiesDocsTests compares that page with the code
			assertThat(read("properties.md").lines()).filteredOn((row) -> row.startsWith("| " + property.group(2)))
				.singleElement()
				.asString()
				.contains("| " + property.group(1) + " |");
		}
		else {
			assertThat(documented).as("%s is unset, so words describe its default", element)
				.matches("(none|all|the)\\b.*");
		}
	}

	/**
	 * Map each name in the first column of a section's table to the second column.
	 */
	private static Map<String, String> table(String title) throws IOException {
		String[] parts = read("annotations.md").split("## `" + title + "`", 2);
		assertThat(parts).withFailMessage("The page has no section for %s", title).hasSize(2);
		Map<String, String> table = new HashMap<>();
		for (String row : parts[1].split("\n#", 2)[0].lines().filter((line) -> line.startsWith("| `")).toList()) {
			String[] cells = row.split("\\|", -1);
			CODE.matcher(cells[1]).results().forEach((name) -> table.put(name.group(1), cells[2].strip()));
		}
		return table;
	}

	private static String read(String page) throws IOException {
		return Files.readString(Path.of("../docs/reference", page));
	}

}
