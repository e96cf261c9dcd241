package dev.workhorse.autoconfigure.internal.storeddata;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JacksonInject;
import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonBackReference;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonIncludeProperties;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.workhorse.internal.storeddata.ClassMembers;
import dev.workhorse.internal.storeddata.KnownNames;
import dev.workhorse.internal.storeddata.PropertyNameMatcher;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JacksonModule;
import tools.jackson.databind.PropertyName;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.SettableBeanProperty;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.bean.BeanDeserializerBase;
import tools.jackson.databind.deser.std.DelegatingDeserializer;
import tools.jackson.databind.introspect.BeanPropertyDefinition;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.util.NameTransformer;
import tools.jackson.databind.util.TokenBuffer;

/**
 * Makes Jackson 3 show each stored object to the {@link PropertyNameMatcher} before it
 * reads it. Only the second reading does so, because the object must be buffered.
 */
public final class Jackson3StoredObjects extends ValueDeserializerModifier {

	private final PropertyNameMatcher matcher;

	private final boolean isSecondReading;

	private final BiPredicate<BeanDeserializerBase, BeanDescription> hasFixedMembers;

	private Jackson3StoredObjects(PropertyNameMatcher matcher, boolean isSecondReading,
			BiPredicate<BeanDeserializerBase, BeanDescription> hasFixedMembers) {
		this.hasFixedMembers = hasFixedMembers;
		this.matcher = matcher;
		this.isSecondReading = isSecondReading;
	}

	/**
	 * Return a module that asks for a second reading of the classes for which Jackson
	 * drops stored properties without reporting them.
	 */
	public static JacksonModule firstReading(PropertyNameMatcher matcher) {
		return new SimpleModule("workhorse-first-reading")
			.setDeserializerModifier(new Jackson3StoredObjects(matcher, false, (plain, bean) -> false));
	}

	public static JacksonModule secondReading(PropertyNameMatcher matcher,
			BiPredicate<BeanDeserializerBase, BeanDescription> hasFixedMembers) {
		return new SimpleModule("workhorse-second-reading")
			.setDeserializerModifier(new Jackson3StoredObjects(matcher, true, hasFixedMembers));
	}

	@Override
	public ValueDeserializer<?> modifyDeserializer(DeserializationConfig config, BeanDescription.Supplier description,
			ValueDeserializer<?> deserializer) {
		ValueDeserializer<?> unmodified = (deserializer instanceof SecondReadingRequest request)
				? request.getDelegatee() : deserializer;
		if (!(unmodified instanceof BeanDeserializerBase plain) || !readsByName(plain, description.get())) {
			return deserializer;
		}
		BeanDescription bean = description.get();
		List<BeanPropertyDefinition> unwrapped = bean.findProperties()
			.stream()
			.filter((each) -> each.couldDeserialize() && each.getPrimaryMember().hasAnnotation(JsonUnwrapped.class))
			.toList();
		if (!this.isSecondReading) {
			return (!unwrapped.isEmpty() || !Jackson3UnsettableMembers.filledThroughGetters(bean, plain).isEmpty())
					? new SecondReadingRequest(plain) : plain;
		}
		KnownNames names = knownNames(config, bean, plain);
		return new ObjectReader(plain, (this.hasFixedMembers.test(plain, bean)) ? names : null,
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
		Set<String> unsettable = new HashSet<>(Jackson3UnsettableMembers.overlookedFields(bean));
		unsettable.removeAll(known);
		unsettable.addAll(Jackson3UnsettableMembers.filledThroughGetters(bean, plain));
		// Jackson reads some members of an exception that it does not list.
		return new ClassMembers(bean.getBeanClass(), expected, known, unsettable, bean.getType().isThrowable())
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

		Wrapper(ValueDeserializer<?> plain) {
			super(plain);
		}

		// An unwrapped object also receives the properties of the enclosing object, so it
		// is checked together with that.
		@Override
		@SuppressWarnings("unchecked")
		public ValueDeserializer<Object> unwrappingDeserializer(DeserializationContext context, NameTransformer names) {
			return (ValueDeserializer<Object>) getDelegatee().unwrappingDeserializer(context, names);
		}

	}

	private final class SecondReadingRequest extends Wrapper {

		SecondReadingRequest(ValueDeserializer<?> plain) {
			super(plain);
		}

		@Override
		protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> plain) {
			return new SecondReadingRequest(plain);
		}

		@Override
		public Object deserialize(JsonParser parser, DeserializationContext context) {
			Jackson3StoredObjects.this.matcher.requestSecondReading();
			return super.deserialize(parser, context);
		}

	}

	private final class ObjectReader extends Wrapper {

		/** The names to rename to, {@code null} if the class reads others, too. */
		private final @Nullable KnownNames names;

		private final ClassMembers members;

		private final List<BeanPropertyDefinition> unwrapped;

		ObjectReader(ValueDeserializer<?> plain, @Nullable KnownNames names, ClassMembers members,
				List<BeanPropertyDefinition> unwrapped) {
			super(plain);
			this.names = names;
			this.members = members;
			this.unwrapped = unwrapped;
		}

		@Override
		protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> plain) {
			return new ObjectReader(plain, this.names, this.members, this.unwrapped);
		}

		@Override
		public ValueDeserializer<?> createContextual(DeserializationContext context, @Nullable BeanProperty property) {
			ValueDeserializer<?> contextual = super.createContextual(context, property);
			if (property == null || property.getMember() == null) {
				return contextual;
			}
			ClassMembers narrowed = this.members.with(
					JsonIgnoreProperties.Value.from(property.getAnnotation(JsonIgnoreProperties.class)),
					JsonIncludeProperties.Value.from(property.getAnnotation(JsonIncludeProperties.class)));
			return new ObjectReader(contextual.getDelegatee(), this.names, narrowed, this.unwrapped);
		}

		@Override
		public Object deserialize(JsonParser parser, DeserializationContext context) {
			// After a polymorphic type id, the parser is already inside the object.
			boolean within = parser.hasToken(JsonToken.PROPERTY_NAME);
			if (!within && !parser.hasToken(JsonToken.START_OBJECT)) {
				return super.deserialize(parser, context);
			}
			Map<String, TokenBuffer> stored = new LinkedHashMap<>();
			String name = (within) ? parser.currentName() : parser.nextName();
			while (name != null) {
				parser.nextToken();
				stored.put(name, context.bufferAsCopyOfValue(parser));
				name = parser.nextName();
			}
			match(stored, context);
			try (TokenBuffer object = context.bufferForInputBuffering(parser)) {
				object.writeStartObject();
				for (Map.Entry<String, TokenBuffer> member : stored.entrySet()) {
					object.writeName(member.getKey());
					object.append(member.getValue());
				}
				object.writeEndObject();
				// Otherwise each level of nesting would keep two copies of its content.
				stored.clear();
				return super.deserialize(object.asParserOnFirstToken(context), context);
			}
		}

		private void match(Map<String, TokenBuffer> stored, DeserializationContext context) {
			if (this.names != null) {
				Jackson3StoredObjects.this.matcher.renameToKnownNames(this.names, stored);
			}
			Jackson3StoredObjects.this.matcher.checkMembers(allMembers(context), stored.keySet(),
					getDelegatee() instanceof BeanDeserializerBase plain && plain.isCaseInsensitive());
		}

		private ClassMembers allMembers(DeserializationContext context) {
			ClassMembers all = this.members;
			for (BeanPropertyDefinition property : this.unwrapped) {
				ValueDeserializer<?> part = context.findNonContextualValueDeserializer(property.getPrimaryType());
				all = all.withUnwrapped((part instanceof ObjectReader reader) ? reader.allMembers(context) : null,
						property.getPrimaryMember().getAnnotation(JsonUnwrapped.class));
			}
			return all;
		}

	}

}
