package dev.workhorse.internal.storeddata;

import java.io.IOException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.Module;
import com.fasterxml.jackson.databind.deser.BeanDeserializerBase;
import com.fasterxml.jackson.databind.deser.BeanDeserializerBuilder;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.DeserializationProblemHandler;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.util.NameTransformer;
import com.fasterxml.jackson.databind.util.TokenBuffer;
import dev.workhorse.payload.internal.Jackson2Members;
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
	 * that are annotated to ignore them.
	 */
	public static Module unknownPropertyReportingModule() {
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
				return builder;
			}

		});
	}

	/**
	 * Return a module that renames stored properties with
	 * {@link PropertyNameMatcher#renameToKnownNames}, for the mapper that reads the JSON
	 * a second time.
	 */
	public Module propertyRenamingModule() {
		return new SimpleModule("workhorse-respeller").setDeserializerModifier(new BeanDeserializerModifier() {

			@Override
			public JsonDeserializer<?> modifyDeserializer(DeserializationConfig config, BeanDescription bean,
					JsonDeserializer<?> deserializer) {
				return (deserializer instanceof BeanDeserializerBase plain
						&& Jackson2Members.hasFixedMembers(plain, bean) && plain.properties().hasNext())
								? new PropertyRenamingDeserializer(plain, knownNamesOf(config, bean, plain))
								: deserializer;
			}

		});
	}

	private static KnownNames knownNamesOf(DeserializationConfig config, BeanDescription bean,
			BeanDeserializerBase plain) {
		Set<String> others = new HashSet<>();
		bean.findProperties().forEach((property) -> others.add(property.getName()));
		others.addAll(bean.getIgnoredPropertyNames());
		JsonIgnoreProperties.Value ignored = config.getDefaultPropertyIgnorals(bean.getBeanClass(),
				bean.getClassInfo());
		if (ignored != null) {
			others.addAll(ignored.getIgnored());
		}
		plain.properties()
			.forEachRemaining((each) -> each.findAliases(config).forEach((alias) -> others.add(alias.getSimpleName())));
		return KnownNames.of(plain.handledType(), plain.getKnownPropertyNames(), others);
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

	private final class PropertyRenamingDeserializer extends DelegatingDeserializer {

		private final KnownNames names;

		PropertyRenamingDeserializer(JsonDeserializer<?> plain, KnownNames names) {
			super(plain);
			this.names = names;
		}

		@Override
		protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> plain) {
			return new PropertyRenamingDeserializer(plain, this.names);
		}

		// Do not rename for @JsonUnwrapped, because an unwrapped object also receives the
		// properties of the enclosing object.
		@Override
		@SuppressWarnings("unchecked")
		public JsonDeserializer<Object> unwrappingDeserializer(NameTransformer names) {
			return (JsonDeserializer<Object>) getDelegatee().unwrappingDeserializer(names);
		}

		@Override
		public Object deserialize(JsonParser parser, DeserializationContext context) throws IOException {
			// After a polymorphic type id, the parser is already inside the object.
			boolean within = parser.hasToken(JsonToken.FIELD_NAME);
			if (!within && !parser.hasToken(JsonToken.START_OBJECT)) {
				return super.deserialize(parser, context);
			}
			Map<String, TokenBuffer> members = new LinkedHashMap<>();
			String name = (within) ? parser.currentName() : parser.nextFieldName();
			while (name != null) {
				parser.nextToken();
				members.put(name, context.bufferAsCopyOfValue(parser));
				name = parser.nextFieldName();
			}
			Jackson2AlternateNameHandler.this.nameMatcher.renameToKnownNames(this.names, members);
			try (TokenBuffer object = context.bufferForInputBuffering(parser)) {
				object.writeStartObject();
				for (Map.Entry<String, TokenBuffer> member : members.entrySet()) {
					object.writeFieldName(member.getKey());
					object.append(member.getValue());
				}
				object.writeEndObject();
				return super.deserialize(object.asParserOnFirstToken(), context);
			}
		}

	}

}
