package dev.workhorse.autoconfigure.internal.payload;

import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;

import com.fasterxml.jackson.annotation.JsonFormat;
import dev.workhorse.payload.PayloadMember;
import dev.workhorse.payload.internal.JacksonMembers;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.PropertyName;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.annotation.JsonSerialize;
import tools.jackson.databind.deser.SettableBeanProperty;
import tools.jackson.databind.deser.ValueInstantiator;
import tools.jackson.databind.deser.bean.BeanDeserializer;
import tools.jackson.databind.deser.bean.BeanDeserializerBase;
import tools.jackson.databind.deser.bean.BuilderBasedDeserializer;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.introspect.BeanPropertyDefinition;

/**
 * Lists the JSON members of a class by inspecting its Jackson 3 deserializer.
 */
final class Jackson3Members {

	private Jackson3Members() {
	}

	static @Nullable List<PayloadMember> of(ObjectMapper mapper, Type type) {
		JavaType javaType = mapper.constructType(type);
		DeserializationContext context = mapper._deserializationContext();
		if (!(context.findRootValueDeserializer(javaType) instanceof BeanDeserializerBase bean)
				|| bean.getObjectIdReader(context) != null) {
			return null;
		}
		BeanDescription description = context.introspectBeanDescription(javaType);
		if (description.findJsonValueAccessor() != null || !hasFixedMembers(bean, description)) {
			return null;
		}
		List<PayloadMember> members = new ArrayList<>();
		bean.properties().forEachRemaining((property) -> {
			if (!property.isIgnorable() && !property.isInjectionOnly()) {
				members.add(member(property, fieldName(description, property.getName()), bean.isCaseInsensitive(),
						context.getConfig()));
			}
		});
		return members;
	}

	/**
	 * Whether the class is read from a JSON object whose property names are all known in
	 * advance.
	 */
	static boolean hasFixedMembers(BeanDeserializerBase bean, BeanDescription description) {
		ValueInstantiator creators = bean.getValueInstantiator();
		return (bean instanceof BeanDeserializer || bean instanceof BuilderBasedDeserializer)
				&& !creators.canCreateUsingDelegate()
				&& (creators.canCreateUsingDefault() || creators.canCreateFromObjectWith())
				&& !acceptsUndeclaredProperties(description);
	}

	private static boolean acceptsUndeclaredProperties(BeanDescription description) {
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
