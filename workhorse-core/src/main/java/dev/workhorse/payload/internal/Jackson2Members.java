package dev.workhorse.payload.internal;

import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;

import com.fasterxml.jackson.annotation.JsonFormat;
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
import dev.workhorse.payload.PayloadException;
import dev.workhorse.payload.PayloadMember;
import org.jspecify.annotations.Nullable;

/**
 * Asks Jackson 2's deserializer of a class which members it reads.
 */
public final class Jackson2Members {

	private Jackson2Members() {
	}

	public static @Nullable List<PayloadMember> of(ObjectMapper mapper, Type type) {
		JavaType javaType = mapper.constructType(type);
		DeserializationConfig config = mapper.getDeserializationConfig();
		if (!(deserializer(mapper, javaType) instanceof BeanDeserializerBase bean)) {
			return null;
		}
		BeanDescription description = config.introspect(javaType);
		if (description.findJsonValueAccessor() != null || !hasFixedMembers(bean, description)) {
			return null;
		}
		List<PayloadMember> members = new ArrayList<>();
		bean.properties().forEachRemaining((property) -> {
			if (!property.isIgnorable() && !property.isInjectionOnly()) {
				members.add(
						member(property, fieldName(description, property.getName()), bean.isCaseInsensitive(), config));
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

	/**
	 * Whether the class is read from a JSON object whose property names are all known in
	 * advance.
	 */
	public static boolean hasFixedMembers(BeanDeserializerBase bean, BeanDescription description) {
		ValueInstantiator creators = bean.getValueInstantiator();
		return (bean instanceof BeanDeserializer || bean instanceof BuilderBasedDeserializer)
				&& bean.getObjectIdReader() == null && !creators.canCreateUsingDelegate()
				&& (creators.canCreateUsingDefault() || creators.canCreateFromObjectWith())
				&& !acceptsUnlistedMembers(description);
	}

	private static boolean acceptsUnlistedMembers(BeanDescription description) {
		return description.findAnySetterAccessor() != null || description.findProperties().stream().anyMatch((each) -> {
			AnnotatedMember member = each.getPrimaryMember();
			return member != null
					&& JacksonMembers.ANNOTATIONS_ALLOWING_UNLISTED_MEMBERS.stream().anyMatch(member::hasAnnotation);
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

	private static PayloadMember member(SettableBeanProperty property, String fieldName, boolean anyCase,
			DeserializationConfig config) {
		boolean custom = property.getAnnotation(JsonDeserialize.class) != null
				|| property.getAnnotation(JsonSerialize.class) != null;
		Type type = (custom) ? Object.class : JacksonMembers.resolve(property.getType(), JavaType::getRawClass,
				(each) -> each.getBindings().getTypeParameters());
		List<String> aliases = property.findAliases(config).stream().map(PropertyName::getSimpleName).toList();
		return new JacksonMembers.Member(property.getName(), fieldName, aliases, anyCase, property.isRequired(), type,
				property.getMetadata().getDescription())
			.with(property.getAnnotation(JsonFormat.class), property.getType().isContainerType());
	}

}
