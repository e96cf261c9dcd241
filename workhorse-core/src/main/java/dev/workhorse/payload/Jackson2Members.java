package dev.workhorse.payload;

import java.lang.annotation.Annotation;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyName;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.deser.BeanDeserializer;
import com.fasterxml.jackson.databind.deser.BeanDeserializerBase;
import com.fasterxml.jackson.databind.deser.BuilderBasedDeserializer;
import com.fasterxml.jackson.databind.deser.DefaultDeserializationContext;
import com.fasterxml.jackson.databind.deser.SettableBeanProperty;
import com.fasterxml.jackson.databind.deser.ValueInstantiator;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import org.jspecify.annotations.Nullable;

import org.springframework.core.ResolvableType;

/**
 * Asks Jackson 2's deserializer of a class which members it reads.
 */
final class Jackson2Members {

	/**
	 * These annotations let an object have members that its deserializer does not list.
	 */
	private static final List<Class<? extends Annotation>> OPENING = List.of(JsonUnwrapped.class, JsonAnySetter.class,
			JsonTypeInfo.class);

	/** The bound of a type variable can refer to itself. */
	private static final int MAX_GENERICS_DEPTH = 5;

	private Jackson2Members() {
	}

	static @Nullable List<PayloadMember> of(ObjectMapper mapper, Type type) {
		JavaType javaType = mapper.constructType(type);
		DeserializationConfig config = mapper.getDeserializationConfig();
		if (!(deserializer(mapper, javaType) instanceof BeanDeserializerBase bean) || !readsObjects(bean)) {
			return null;
		}
		BeanDescription description = config.introspect(javaType);
		if (description.findJsonValueAccessor() != null || isOpen(description)) {
			return null;
		}
		List<PayloadMember> members = new ArrayList<>();
		bean.properties().forEachRemaining((property) -> {
			if (!property.isIgnorable() && !property.isInjectionOnly()) {
				members.add(new Member(property, fieldName(description, property.getName()), bean.isCaseInsensitive(),
						config));
			}
		});
		return members;
	}

	private static JsonDeserializer<?> deserializer(ObjectMapper mapper, JavaType type) {
		try {
			return ((DefaultDeserializationContext) mapper.getDeserializationContext())
				.createDummyInstance(mapper.getDeserializationConfig())
				.findRootValueDeserializer(type);
		}
		catch (JsonMappingException ex) {
			throw new PayloadException("Cannot read any JSON as %s: %s; give it a constructor that Jackson can call"
				.formatted(type.toCanonical(), ex.getOriginalMessage()), ex);
		}
	}

	static boolean readsObjects(BeanDeserializerBase bean) {
		ValueInstantiator creators = bean.getValueInstantiator();
		return (bean instanceof BeanDeserializer || bean instanceof BuilderBasedDeserializer)
				&& bean.getObjectIdReader() == null && !creators.canCreateUsingDelegate()
				&& (creators.canCreateUsingDefault() || creators.canCreateFromObjectWith());
	}

	static boolean isOpen(BeanDescription description) {
		return description.findAnySetterAccessor() != null || description.findProperties().stream().anyMatch((each) -> {
			AnnotatedMember member = each.getPrimaryMember();
			return member != null && OPENING.stream().anyMatch(member::hasAnnotation);
		});
	}

	private static String fieldName(BeanDescription description, String name) {
		return description.findProperties()
			.stream()
			.filter((each) -> each.getName().equals(name))
			.map(BeanPropertyDefinition::getInternalName)
			.findFirst()
			.orElse(name);
	}

	private static ResolvableType resolve(JavaType type, int depth) {
		Class<?> raw = type.getRawClass();
		List<JavaType> arguments = type.getBindings().getTypeParameters();
		if (depth == MAX_GENERICS_DEPTH || arguments.isEmpty() || arguments.size() != raw.getTypeParameters().length) {
			return ResolvableType.forClass(raw);
		}
		return ResolvableType.forClassWithGenerics(raw,
				arguments.stream().map((each) -> resolve(each, depth + 1)).toArray(ResolvableType[]::new));
	}

	private record Member(SettableBeanProperty property, String fieldName, boolean isCaseInsensitive,
			DeserializationConfig config) implements PayloadMember {

		@Override
		public String name() {
			return this.property.getName();
		}

		@Override
		public Type type() {
			if (pattern() != null) {
				return String.class;
			}
			boolean custom = Stream.of(JsonFormat.class, JsonDeserialize.class, JsonSerialize.class)
				.anyMatch((annotation) -> this.property.getAnnotation(annotation) != null);
			return (custom) ? Object.class : resolve(this.property.getType(), 0).getType();
		}

		@Override
		public boolean isRequired() {
			return this.property.isRequired();
		}

		@Override
		public List<String> aliases() {
			return this.property.findAliases(this.config).stream().map(PropertyName::getSimpleName).toList();
		}

		@Override
		public @Nullable String description() {
			String declared = this.property.getMetadata().getDescription();
			return (declared != null) ? declared : pattern();
		}

		private @Nullable String pattern() {
			JsonFormat format = this.property.getAnnotation(JsonFormat.class);
			return (format != null && !format.pattern().isEmpty() && !this.property.getType().isContainerType())
					? format.pattern() : null;
		}

	}

}
