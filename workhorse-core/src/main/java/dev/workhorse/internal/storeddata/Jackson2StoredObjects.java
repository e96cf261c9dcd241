package dev.workhorse.internal.storeddata;

import java.io.IOException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JacksonInject;
import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonBackReference;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonIncludeProperties;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.Module;
import com.fasterxml.jackson.databind.PropertyName;
import com.fasterxml.jackson.databind.deser.BeanDeserializerBase;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.SettableBeanProperty;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.util.NameTransformer;
import com.fasterxml.jackson.databind.util.TokenBuffer;
import dev.workhorse.payload.internal.Jackson2Members;
import org.jspecify.annotations.Nullable;

/**
 * Makes Jackson 2 show each stored object to the {@link PropertyNameMatcher} before it
 * reads it. Only the second reading does so, because the object must be buffered.
 */
public final class Jackson2StoredObjects extends BeanDeserializerModifier {

	private final PropertyNameMatcher matcher;

	private final boolean isSecondReading;

	private Jackson2StoredObjects(PropertyNameMatcher matcher, boolean isSecondReading) {
		this.matcher = matcher;
		this.isSecondReading = isSecondReading;
	}

	/**
	 * Return a module that asks for a second reading of the classes for which Jackson
	 * drops stored properties without reporting them.
	 */
	public static Module firstReading(PropertyNameMatcher matcher) {
		return new SimpleModule("workhorse-first-reading")
			.setDeserializerModifier(new Jackson2StoredObjects(matcher, false));
	}

	public static Module secondReading(PropertyNameMatcher matcher) {
		return new SimpleModule("workhorse-second-reading")
			.setDeserializerModifier(new Jackson2StoredObjects(matcher, true));
	}

	@Override
	public JsonDeserializer<?> modifyDeserializer(DeserializationConfig config, BeanDescription bean,
			JsonDeserializer<?> deserializer) {
		JsonDeserializer<?> unmodified = (deserializer instanceof SecondReadingRequest request) ? request.getDelegatee()
				: deserializer;
		if (!(unmodified instanceof BeanDeserializerBase plain) || !readsByName(plain, bean)) {
			return deserializer;
		}
		List<BeanPropertyDefinition> unwrapped = bean.findProperties()
			.stream()
			.filter((each) -> each.couldDeserialize() && each.getPrimaryMember().hasAnnotation(JsonUnwrapped.class))
			.toList();
		if (!this.isSecondReading) {
			return (!unwrapped.isEmpty()) ? new SecondReadingRequest(plain) : plain;
		}
		KnownNames names = knownNames(config, bean, plain);
		return new ObjectReader(plain, (Jackson2Members.hasFixedMembers(plain, bean)) ? names : null,
				members(config, bean, plain, names), unwrapped);
	}

	// Jackson cannot create an inner class through a deserializer that is wrapped.
	private static boolean readsByName(BeanDeserializerBase plain, BeanDescription bean) {
		return !plain.getValueInstantiator().canCreateUsingDelegate() && !bean.isNonStaticInnerClass()
				&& bean.findAnySetterAccessor() == null
				&& bean.findProperties()
					.stream()
					.map(BeanPropertyDefinition::getPrimaryMember)
					.noneMatch((member) -> member != null && member.hasAnnotation(JsonAnySetter.class));
	}

	private static KnownNames knownNames(DeserializationConfig config, BeanDescription bean,
			BeanDeserializerBase plain) {
		Set<String> others = new HashSet<>(bean.getIgnoredPropertyNames());
		bean.findProperties().forEach((property) -> others.add(property.getName()));
		JsonIgnoreProperties.Value ignored = config.getDefaultPropertyIgnorals(bean.getBeanClass(),
				bean.getClassInfo());
		if (ignored != null) {
			others.addAll(ignored.getIgnored());
		}
		plain.properties().forEachRemaining((property) -> others.addAll(aliases(config, property)));
		return KnownNames.of(plain.handledType(), plain.getKnownPropertyNames(), others);
	}

	private ClassMembers members(DeserializationConfig config, BeanDescription bean, BeanDeserializerBase plain,
			KnownNames names) {
		Map<String, List<String>> expected = new LinkedHashMap<>();
		Set<String> known = new HashSet<>(names.all());
		known.addAll(this.matcher.declaredNames(bean.getBeanClass()));
		plain.properties().forEachRemaining((property) -> {
			if (isReadFromJson(property)) {
				expected.put(property.getName(), aliases(config, property));
			}
			if (property.hasValueTypeDeserializer() && property.getValueTypeDeserializer().getPropertyName() != null) {
				known.add(property.getValueTypeDeserializer().getPropertyName());
			}
		});
		// Jackson reads some members of an exception that it does not list.
		return new ClassMembers(bean.getBeanClass(), expected, known, Set.of(), bean.getType().isThrowable())
			.ignoring(bean.getIgnoredPropertyNames())
			.with(config.getDefaultPropertyIgnorals(bean.getBeanClass(), bean.getClassInfo()),
					config.getDefaultPropertyInclusions(bean.getBeanClass(), bean.getClassInfo()));
	}

	private static boolean isReadFromJson(SettableBeanProperty property) {
		return !property.isIgnorable() && property.getInjectableValueId() == null
				&& Stream.of(JacksonInject.class, JsonBackReference.class, JsonUnwrapped.class)
					.allMatch((annotation) -> property.getAnnotation(annotation) == null);
	}

	private static List<String> aliases(DeserializationConfig config, SettableBeanProperty property) {
		return property.findAliases(config).stream().map(PropertyName::getSimpleName).toList();
	}

	private abstract static class Wrapper extends DelegatingDeserializer {

		Wrapper(JsonDeserializer<?> plain) {
			super(plain);
		}

		// An unwrapped object also receives the properties of the enclosing object, so it
		// is checked together with that.
		@Override
		@SuppressWarnings("unchecked")
		public JsonDeserializer<Object> unwrappingDeserializer(NameTransformer names) {
			return (JsonDeserializer<Object>) getDelegatee().unwrappingDeserializer(names);
		}

	}

	private final class SecondReadingRequest extends Wrapper {

		SecondReadingRequest(JsonDeserializer<?> plain) {
			super(plain);
		}

		@Override
		protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> plain) {
			return new SecondReadingRequest(plain);
		}

		@Override
		public Object deserialize(JsonParser parser, DeserializationContext context) throws IOException {
			Jackson2StoredObjects.this.matcher.requestSecondReading();
			return super.deserialize(parser, context);
		}

	}

	private final class ObjectReader extends Wrapper {

		/** The names to rename to, {@code null} if the class reads others, too. */
		private final @Nullable KnownNames names;

		private final ClassMembers members;

		private final List<BeanPropertyDefinition> unwrapped;

		ObjectReader(JsonDeserializer<?> plain, @Nullable KnownNames names, ClassMembers members,
				List<BeanPropertyDefinition> unwrapped) {
			super(plain);
			this.names = names;
			this.members = members;
			this.unwrapped = unwrapped;
		}

		@Override
		protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> plain) {
			return new ObjectReader(plain, this.names, this.members, this.unwrapped);
		}

		@Override
		public JsonDeserializer<?> createContextual(DeserializationContext context, @Nullable BeanProperty property)
				throws JsonMappingException {
			JsonDeserializer<?> contextual = super.createContextual(context, property);
			if (property == null || property.getMember() == null) {
				return contextual;
			}
			ClassMembers narrowed = this.members.with(
					JsonIgnoreProperties.Value.from(property.getAnnotation(JsonIgnoreProperties.class)),
					JsonIncludeProperties.Value.from(property.getAnnotation(JsonIncludeProperties.class)));
			return new ObjectReader(contextual.getDelegatee(), this.names, narrowed, this.unwrapped);
		}

		@Override
		public Object deserialize(JsonParser parser, DeserializationContext context) throws IOException {
			// After a polymorphic type id, the parser is already inside the object.
			boolean within = parser.hasToken(JsonToken.FIELD_NAME);
			if (!within && !parser.hasToken(JsonToken.START_OBJECT)) {
				return super.deserialize(parser, context);
			}
			Map<String, TokenBuffer> stored = new LinkedHashMap<>();
			String name = (within) ? parser.currentName() : parser.nextFieldName();
			while (name != null) {
				parser.nextToken();
				stored.put(name, context.bufferAsCopyOfValue(parser));
				name = parser.nextFieldName();
			}
			match(stored, context);
			try (TokenBuffer object = context.bufferForInputBuffering(parser)) {
				object.writeStartObject();
				for (Map.Entry<String, TokenBuffer> member : stored.entrySet()) {
					object.writeFieldName(member.getKey());
					object.append(member.getValue());
				}
				object.writeEndObject();
				// Otherwise each level of nesting would keep two copies of its content.
				stored.clear();
				return super.deserialize(object.asParserOnFirstToken(), context);
			}
		}

		private void match(Map<String, TokenBuffer> stored, DeserializationContext context) throws IOException {
			if (this.names != null) {
				Jackson2StoredObjects.this.matcher.renameToKnownNames(this.names, stored);
			}
			Jackson2StoredObjects.this.matcher.checkMembers(allMembers(context), stored.keySet(),
					getDelegatee() instanceof BeanDeserializerBase plain && plain.isCaseInsensitive());
		}

		private ClassMembers allMembers(DeserializationContext context) throws IOException {
			ClassMembers all = this.members;
			for (BeanPropertyDefinition property : this.unwrapped) {
				JsonDeserializer<?> part = context.findNonContextualValueDeserializer(property.getPrimaryType());
				all = all.withUnwrapped((part instanceof ObjectReader reader) ? reader.allMembers(context) : null,
						property.getPrimaryMember().getAnnotation(JsonUnwrapped.class));
			}
			return all;
		}

	}

}
