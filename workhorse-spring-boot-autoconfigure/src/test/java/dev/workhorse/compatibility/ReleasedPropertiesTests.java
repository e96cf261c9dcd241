package dev.workhorse.compatibility;

import java.lang.reflect.Parameter;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

import dev.workhorse.autoconfigure.actuate.WorkhorseEndpoint;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.ReleasedLists;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.beans.BeanUtils;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.context.annotation.ClassPathScanningCandidateComponentProvider;
import org.springframework.core.ResolvableType;
import org.springframework.core.type.filter.AnnotationTypeFilter;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Reads the records that properties are bound to, because the generated metadata lacks
 * the properties of queues.
 */
@Tag(Kind.COMPATIBILITY)
class ReleasedPropertiesTests {

	private static final Path ADDITIONAL = Path
		.of("target/classes/META-INF/additional-spring-configuration-metadata.json");

	private final Set<String> lines = new TreeSet<>();

	@Test
	void propertiesKeepTheirNamesTypesAndDefaults() throws Exception {
		var scanner = new ClassPathScanningCandidateComponentProvider(false);
		scanner.addIncludeFilter(new AnnotationTypeFilter(ConfigurationProperties.class));
		// Tests declare properties of their own, which a release must not record.
		scanner.addExcludeFilter((type, factory) -> type.getResource().getURL().getPath().contains("/test-classes/"));
		for (BeanDefinition bean : scanner.findCandidateComponents("dev.workhorse.autoconfigure")) {
			Class<?> type = Class.forName(bean.getBeanClassName());
			addGroup(type.getAnnotation(ConfigurationProperties.class).value(), type);
		}
		for (JsonNode property : JsonMapper.shared().readTree(ADDITIONAL).path("properties")) {
			add(property.path("name").asString(), property.path("type").asString(),
					property.path("defaultValue").asString());
		}
		Endpoint endpoint = WorkhorseEndpoint.class.getAnnotation(Endpoint.class);
		add("management.endpoint." + endpoint.id() + ".access", Access.class.getName(),
				endpoint.defaultAccess().name());
		assertThat(this.lines).allMatch((line) -> line.startsWith("workhorse.") || line.startsWith("management."));
		ReleasedLists.assertKept("properties", this.lines);
	}

	private void addGroup(String prefix, Class<?> group) {
		for (Parameter parameter : BeanUtils.getResolvableConstructor(group).getParameters()) {
			String name = prefix + "." + DataObjectPropertyName.toDashedForm(parameter.getName());
			Class<?> mapValue = ResolvableType.forType(parameter.getParameterizedType())
				.asMap()
				.getGeneric(1)
				.toClass();
			if (parameter.getType().isRecord()) {
				addGroup(name, parameter.getType());
			}
			else if (mapValue.isRecord()) {
				addGroup(name + ".*", mapValue);
			}
			else {
				DefaultValue value = parameter.getAnnotation(DefaultValue.class);
				add(name, parameter.getParameterizedType().getTypeName(),
						(value != null) ? value.value() : new String[0]);
			}
		}
	}

	private void add(String name, String type, String... defaults) {
		this.lines.add(name + ": " + type);
		this.lines.add(name + ": default " + List.of(defaults));
	}

}
