package dev.workhorse.autoconfigure.internal.storeddata;

import java.util.HashSet;
import java.util.Set;

import dev.workhorse.internal.storeddata.EnumAndLocaleCorrector;
import dev.workhorse.internal.storeddata.PropertyNameMatcher;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JacksonModule;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.BeanDeserializerBuilder;
import tools.jackson.databind.deser.DeserializationProblemHandler;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.introspect.ClassIntrospector;
import tools.jackson.databind.module.SimpleModule;

/**
 * Lets Jackson 3 read JSON in which Jackson 2 has written property names or enum
 * constants differently than Jackson 3 expects them. Unknown property names are passed to
 * {@link PropertyNameMatcher}, and unknown enum constants to
 * {@link EnumAndLocaleCorrector}.
 */
public final class Jackson3AlternateNameHandler extends DeserializationProblemHandler {

	private final PropertyNameMatcher propertyNameMatcher;

	private final EnumAndLocaleCorrector valueCorrector;

	public Jackson3AlternateNameHandler(PropertyNameMatcher propertyNameMatcher,
			EnumAndLocaleCorrector valueCorrector) {
		this.propertyNameMatcher = propertyNameMatcher;
		this.valueCorrector = valueCorrector;
	}

	/**
	 * Return a module that makes Jackson report unknown properties to this handler, even
	 * for classes that are annotated to ignore them, and tells the matcher which
	 * properties each class declares.
	 */
	public JacksonModule unknownPropertyReportingModule() {
		return new SimpleModule("workhorse-unknown-properties")
			.setDeserializerModifier(new ValueDeserializerModifier() {

				@Override
				public BeanDeserializerBuilder updateBuilder(DeserializationConfig config,
						BeanDescription.Supplier bean, BeanDeserializerBuilder builder) {
					// Make Jackson report unknown properties instead of skipping them,
					// but only if that cannot fail the read. A
					// DeserializationProblemHandler of the application could reject them.
					if (!config.isEnabled(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
							&& config.getProblemHandlers().next() == null) {
						builder.setIgnoreUnknownProperties(false);
					}
					Set<String> declared = new HashSet<>();
					bean.get().findProperties().forEach((property) -> declared.add(property.getName()));
					if (builder.getBuildMethod() != null) {
						JavaType built = builder.getBuildMethod().getType();
						ClassIntrospector classes = config.classIntrospectorInstance().forOperation(config);
						classes.introspectForDeserialization(built, classes.introspectClassAnnotations(built))
							.findProperties()
							.forEach((property) -> declared.add(property.getName()));
					}
					Jackson3AlternateNameHandler.this.propertyNameMatcher.recordDeclared(bean.getBeanClass(), declared);
					return builder;
				}

			});
	}

	@Override
	public @Nullable Object handleWeirdStringValue(DeserializationContext context, Class<?> type, String text,
			String failure) {
		return handleWeirdKey(context, type, text, failure);
	}

	@Override
	public @Nullable Object handleWeirdKey(DeserializationContext context, Class<?> type, String text, String failure) {
		return (type.isEnum()) ? this.valueCorrector.findEnumConstant(type, text, NOT_HANDLED) : NOT_HANDLED;
	}

	@Override
	public boolean handleUnknownProperty(DeserializationContext context, JsonParser parser,
			@Nullable ValueDeserializer<?> deserializer, Object bean, String name) {
		if (deserializer == null || context.isEnabled(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)) {
			return false;
		}
		Class<?> type = (bean instanceof Class<?> declared) ? declared : bean.getClass();
		this.propertyNameMatcher.recordUnknown(type, name, deserializer::getKnownPropertyNames);
		return false;
	}

}
