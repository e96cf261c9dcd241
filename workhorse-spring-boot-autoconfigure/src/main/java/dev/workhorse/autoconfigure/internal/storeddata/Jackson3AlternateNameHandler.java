package dev.workhorse.autoconfigure.internal.storeddata;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import dev.workhorse.internal.setup.SetupWarning;
import dev.workhorse.internal.setup.SetupWarnings;
import dev.workhorse.internal.storeddata.EnumAndLocaleCorrector;
import dev.workhorse.internal.storeddata.KnownNames;
import dev.workhorse.internal.storeddata.PropertyNameMatcher;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JacksonModule;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.BeanDeserializerBuilder;
import tools.jackson.databind.deser.DeserializationProblemHandler;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.bean.BeanDeserializerBase;
import tools.jackson.databind.deser.std.DelegatingDeserializer;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.util.NameTransformer;
import tools.jackson.databind.util.TokenBuffer;

import org.springframework.util.ReflectionUtils;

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
	 * for classes that are annotated to ignore them.
	 */
	public static JacksonModule unknownPropertyReportingModule() {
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
					return builder;
				}

			});
	}

	/**
	 * Return a module that renames stored properties to the names which the class
	 * expects. It is used when the JSON is read a second time, after the first reading
	 * has found differently spelled names.
	 */
	public JacksonModule propertyRenamingModule(BiPredicate<BeanDeserializerBase, BeanDescription> hasFixedMembers) {
		return new SimpleModule("workhorse-respeller").setDeserializerModifier(new ValueDeserializerModifier() {

			@Override
			public ValueDeserializer<?> modifyDeserializer(DeserializationConfig config, BeanDescription.Supplier bean,
					ValueDeserializer<?> deserializer) {
				return (deserializer instanceof BeanDeserializerBase plain && hasFixedMembers.test(plain, bean.get())
						&& plain.properties().hasNext())
								? new PropertyRenamingDeserializer(plain, knownPropertyNames(config, bean.get(), plain))
								: deserializer;
			}

		});
	}

	private static KnownNames knownPropertyNames(DeserializationConfig config, BeanDescription bean,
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
			@Nullable ValueDeserializer<?> deserializer, Object bean, String name) {
		if (deserializer == null || context.isEnabled(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)) {
			return false;
		}
		Class<?> type = (bean instanceof Class<?> declared) ? declared : bean.getClass();
		if (this.propertyNameMatcher.recordUnknown(type, name, deserializer::getKnownPropertyNames)) {
			reportOverlookedField(type, name);
		}
		return false;
	}

	// Warns if a stored property matches a field that Jackson 3 does not read. Jackson 2
	// finds accessors that Jackson 3 overlooks, such as getxPosition().
	private static void reportOverlookedField(Class<?> type, String name) {
		Field field = ReflectionUtils.findField(type, name);
		if (field != null && (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0) {
			SetupWarnings.shared()
				.report(SetupWarning.UNREAD_JSON,
						"Ignored the stored property '{}', because Jackson does not read that field of {}. "
								+ "Add @JsonProperty or @JsonAlias with the stored name, or @JsonIgnore",
						name, type.getName());
		}
	}

	private final class PropertyRenamingDeserializer extends DelegatingDeserializer {

		private final KnownNames names;

		PropertyRenamingDeserializer(ValueDeserializer<?> plain, KnownNames names) {
			super(plain);
			this.names = names;
		}

		@Override
		protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> plain) {
			return new PropertyRenamingDeserializer(plain, this.names);
		}

		// Do not rename the properties of a @JsonUnwrapped object, because it also
		// receives the properties of the enclosing object.
		@Override
		@SuppressWarnings("unchecked")
		public ValueDeserializer<Object> unwrappingDeserializer(DeserializationContext context, NameTransformer names) {
			return (ValueDeserializer<Object>) getDelegatee().unwrappingDeserializer(context, names);
		}

		@Override
		public Object deserialize(JsonParser parser, DeserializationContext context) {
			// If a type id was read first, the parser is already inside the object.
			boolean within = parser.hasToken(JsonToken.PROPERTY_NAME);
			if (!within && !parser.hasToken(JsonToken.START_OBJECT)) {
				return super.deserialize(parser, context);
			}
			Map<String, TokenBuffer> members = new LinkedHashMap<>();
			String name = (within) ? parser.currentName() : parser.nextName();
			while (name != null) {
				parser.nextToken();
				members.put(name, context.bufferAsCopyOfValue(parser));
				name = parser.nextName();
			}
			Jackson3AlternateNameHandler.this.propertyNameMatcher.renameToKnownNames(this.names, members);
			try (TokenBuffer object = context.bufferForInputBuffering(parser)) {
				object.writeStartObject();
				for (Map.Entry<String, TokenBuffer> member : members.entrySet()) {
					object.writeName(member.getKey());
					object.append(member.getValue());
				}
				object.writeEndObject();
				return super.deserialize(object.asParserOnFirstToken(context), context);
			}
		}

	}

}
