package dev.workhorse.boot3;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;
import org.springframework.core.type.classreading.SimpleMetadataReaderFactory;
import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.util.ClassUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Spring Boot ignores the name of an auto-configuration that it does not have, so a class
 * that has moved would silently lose its order or its place in a test slice.
 */
class AutoConfigurationNamesTests {

	private static final String OPTIONAL = "optional:";

	private final PathMatchingResourcePatternResolver resolver = new PathMatchingResourcePatternResolver();

	@ParameterizedTest
	@EnumSource
	void everyAutoConfigurationHasANameThatExists(BootLine line) throws IOException {
		List<Resource> classes = List
			.of(this.resolver.getResources("classpath*:dev/workhorse/**/*AutoConfiguration.class"));
		List<Resource> imports = List
			.of(this.resolver.getResources("classpath*:META-INF/spring/dev.workhorse.*.imports"));
		assertThat(classes).isNotEmpty();
		assertThat(imports).isNotEmpty();
		for (Resource type : classes) {
			assertThat(missing(line, namesInOrder(type))).as(type.getFilename()).isEmpty();
		}
		for (Resource file : imports) {
			assertThat(missing(line, namesInImports(file))).as(file.getFilename()).isEmpty();
		}
	}

	@ParameterizedTest
	@EnumSource
	void goLiveCheckKnowsTheBeanThatPushesMeters(BootLine line) throws ClassNotFoundException {
		Class<?> check = Class.forName("dev.workhorse.autoconfigure.internal.golive.MetricsCheck");
		assertThat(ReflectionTestUtils.getField(check, "PUSH_MANAGERS"))
			.asInstanceOf(InstanceOfAssertFactories.list(String.class))
			.anyMatch(line::has);
	}

	private static List<String> missing(BootLine line, List<String> names) {
		Map<String, List<String>> alternatives = names.stream()
			.collect(Collectors.groupingBy(ClassUtils::getShortName));
		return alternatives.keySet()
			.stream()
			.filter((name) -> line != BootLine.BOOT_3_5 || !name.equals("Jackson2AutoConfiguration"))
			.filter((name) -> alternatives.get(name).stream().noneMatch(line::has))
			.toList();
	}

	private static List<String> namesInOrder(Resource type) throws IOException {
		MergedAnnotation<AutoConfiguration> order = new SimpleMetadataReaderFactory().getMetadataReader(type)
			.getAnnotationMetadata()
			.getAnnotations()
			.get(AutoConfiguration.class);
		List<String> names = new ArrayList<>();
		for (String attribute : List.of("afterName", "beforeName")) {
			order.getValue(attribute, String[].class).map(List::of).ifPresent(names::addAll);
		}
		return names;
	}

	private static List<String> namesInImports(Resource file) throws IOException {
		return file.getContentAsString(StandardCharsets.UTF_8)
			.lines()
			.filter((entry) -> entry.startsWith(OPTIONAL))
			.map((entry) -> entry.substring(OPTIONAL.length()))
			.toList();
	}

}
