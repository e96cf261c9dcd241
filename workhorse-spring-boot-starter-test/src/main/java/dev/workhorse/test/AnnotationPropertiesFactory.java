package dev.workhorse.test;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.test.context.TestContextAnnotationUtils;

/**
 * Turns the attributes of {@link AutoConfigureWorkhorse} into properties. Spring Boot's
 * {@code @PropertyMapping} cannot be used, because 3.5 and 4 have it in different
 * packages.
 */
final class AnnotationPropertiesFactory implements ContextCustomizerFactory {

	@Override
	public @Nullable ContextCustomizer createContextCustomizer(Class<?> testClass,
			List<ContextConfigurationAttributes> configurations) {
		AutoConfigureWorkhorse annotation = TestContextAnnotationUtils.findMergedAnnotation(testClass,
				AutoConfigureWorkhorse.class);
		if (annotation == null) {
			return null;
		}
		Map<String, Object> properties = new HashMap<>();
		properties.put(OwnSchema.WORKERS_PROPERTY, annotation.workers());
		properties.put("spring.test.database.replace", annotation.replaceDatabase());
		// Set the property only if the attribute is true, so that the default of false
		// does not override a workhorse.test.strict that is set for all tests.
		if (annotation.strict()) {
			properties.put(OwnSchema.STRICT_PROPERTY, true);
		}
		return new AnnotationProperties(properties);
	}

	/**
	 * Adds the properties to a test context. It is a record, so that test classes with
	 * equal properties share a cached context.
	 */
	private record AnnotationProperties(Map<String, Object> properties) implements ContextCustomizer {

		@Override
		public void customizeContext(ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
			context.getEnvironment()
				.getPropertySources()
				.addFirst(new MapPropertySource("autoConfigureWorkhorse", this.properties));
		}

	}

}
