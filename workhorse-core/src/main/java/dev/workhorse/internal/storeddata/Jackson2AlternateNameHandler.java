package dev.workhorse.internal.storeddata;

import java.util.HashSet;
import java.util.Set;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.Module;
import com.fasterxml.jackson.databind.deser.BeanDeserializerBuilder;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.DeserializationProblemHandler;
import com.fasterxml.jackson.databind.module.SimpleModule;
import org.jspecify.annotations.Nullable;

/**
 * Adapts Jackson 2 so that it passes unknown property names to
 * {@link PropertyNameMatcher}, and unknown enum constants to
 * {@link EnumAndLocaleCorrector}.
 */
public final class Jackson2AlternateNameHandler extends DeserializationProblemHandler {

	private final PropertyNameMatcher nameMatcher;

	private final EnumAndLocaleCorrector valueCorrector;

	public Jackson2AlternateNameHandler(PropertyNameMatcher nameMatcher, EnumAndLocaleCorrector valueCorrector) {
		this.nameMatcher = nameMatcher;
		this.valueCorrector = valueCorrector;
	}

	/**
	 * Return a module that reports unknown properties to this handler even for classes
	 * that are annotated to ignore them, and tells the matcher which properties each
	 * class declares.
	 */
	public Module unknownPropertyReportingModule() {
		return new SimpleModule("workhorse-unknown-properties").setDeserializerModifier(new BeanDeserializerModifier() {

			@Override
			public BeanDeserializerBuilder updateBuilder(DeserializationConfig config, BeanDescription bean,
					BeanDeserializerBuilder builder) {
				// Turn off the class's "ignore unknown properties" only if that cannot
				// make reading fail. It could if FAIL_ON_UNKNOWN_PROPERTIES is on, or the
				// mapper has another problem handler.
				if (!config.isEnabled(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
						&& config.getProblemHandlers().next() == null) {
					builder.setIgnoreUnknownProperties(false);
				}
				Set<String> declared = new HashSet<>();
				bean.findProperties().forEach((property) -> declared.add(property.getName()));
				if (builder.getBuildMethod() != null) {
					config.introspect(builder.getBuildMethod().getType())
						.findProperties()
						.forEach((property) -> declared.add(property.getName()));
				}
				Jackson2AlternateNameHandler.this.nameMatcher.recordDeclared(bean.getBeanClass(), declared);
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
			@Nullable JsonDeserializer<?> deserializer, Object bean, String name) {
		if (deserializer == null || context.isEnabled(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)) {
			return false;
		}
		Class<?> type = (bean instanceof Class<?> declared) ? declared : bean.getClass();
		this.nameMatcher.recordUnknown(type, name, deserializer::getKnownPropertyNames);
		return false;
	}

}
