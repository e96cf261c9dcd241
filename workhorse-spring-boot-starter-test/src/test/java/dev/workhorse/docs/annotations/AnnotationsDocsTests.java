package dev.workhorse.docs.annotations;

import java.io.File;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import dev.workhorse.handler.JobContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.core.annotation.AliasFor;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.util.ObjectUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Compares the Javadoc of the annotations and of {@link JobContext} with the code.
 */
class AnnotationsDocsTests {

	private static final List<Path> SOURCES = Stream.of("core", "spring-boot-autoconfigure", "spring-boot-starter-test")
		.map((module) -> Path.of("../workhorse-" + module, "src/main/java"))
		.toList();

	private static final Pattern PROPERTY = Pattern
		.compile("\\{@code (workhorse\\.[a-z.-]+)}(?:.* which is \\{@code (\\w+)} by default)?");

	static List<Class<?>> annotations() throws IOException, ClassNotFoundException {
		List<Class<?>> annotations = new ArrayList<>();
		for (Path root : SOURCES) {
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
	void everyElementNamesItsDefault(Class<?> annotation) throws IOException {
		for (Method element : annotation.getDeclaredMethods()) {
			String[] parts = javadoc(element).split("@return ", 2);
			assertThat(parts).as("%s has a @return", element).hasSize(2);
			assertDefault(element, parts[1]);
			assertProperty(parts[1]);
		}
	}

	@Test
	void everyMethodOfJobContextIsDescribed() throws IOException {
		for (Method method : JobContext.class.getMethods()) {
			assertThat(javadoc(method)).as("%s", method).isNotBlank();
		}
	}

	private static void assertDefault(Method element, String documented) {
		Object declared = element.getDefaultValue();
		if (declared == null) {
			assertThat(documented).as("%s is required", element).doesNotContain("default", "empty");
		}
		else if (!ObjectUtils.isEmpty(declared) && !declared.equals(0)) {
			assertThat(documented).as("%s", element).contains("by default {@code " + declared + "}");
		}
		else {
			assertThat(documented).as("%s is unset, so words describe its default", element)
				.containsPattern("; (empty|0|none) (means|for|by default)");
		}
		AliasFor alias = element.getAnnotation(AliasFor.class);
		if (alias != null) {
			String name = (alias.attribute().isEmpty()) ? element.getName() : alias.attribute();
			Object original = AnnotationUtils.getDefaultValue(alias.annotation(), name);
			assertThat(declared).as("%s", element).isEqualTo(original);
		}
	}

	// PropertiesDocsTests compares that page with the code
	private static void assertProperty(String documented) throws IOException {
		Matcher property = PROPERTY.matcher(documented);
		if (property.find()) {
			String value = (property.group(2) != null) ? "| `" + property.group(2) + "` |" : "";
			assertThat(Files.readAllLines(Path.of("../docs/reference/properties.md")))
				.filteredOn((row) -> row.startsWith("| `" + property.group(1) + "`"))
				.singleElement()
				.asString()
				.contains(value);
		}
	}

	/**
	 * Return the Javadoc of the first method with this name, as one line.
	 */
	private static String javadoc(Method method) throws IOException {
		String name = method.getDeclaringClass().getName().replace('.', '/') + ".java";
		Path file = SOURCES.stream().map((root) -> root.resolve(name)).filter(Files::exists).findFirst().orElseThrow();
		for (String member : Files.readString(file).split("\n\t/\\*\\*", -1)) {
			String[] parts = member.split("\n\t \\*/", 2);
			if (parts.length == 2 && parts[1].split("[;{]", 2)[0].contains(" " + method.getName() + "(")) {
				return parts[0].replace("\n\t *", "");
			}
		}
		throw new AssertionError(method + " has no Javadoc");
	}

}
