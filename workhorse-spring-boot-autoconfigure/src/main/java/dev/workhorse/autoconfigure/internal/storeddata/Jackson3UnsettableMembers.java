package dev.workhorse.autoconfigure.internal.storeddata;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;

import com.fasterxml.jackson.annotation.JsonIgnore;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.deser.bean.BeanDeserializerBase;
import tools.jackson.databind.introspect.AnnotatedField;
import tools.jackson.databind.introspect.BeanPropertyDefinition;

/**
 * Finds the state of a class that Jackson 2 stores and reads, but Jackson 3 cannot set.
 */
final class Jackson3UnsettableMembers {

	private Jackson3UnsettableMembers() {
	}

	/**
	 * Return the fields that belong to no property. Jackson 2 finds accessors that
	 * Jackson 3 overlooks, such as {@code getxPosition()}.
	 */
	static Set<String> overlookedFields(BeanDescription bean) {
		return unmappedFields(bean).stream().map(AnnotatedField::getName).collect(Collectors.toSet());
	}

	/**
	 * Return the properties that only Jackson 2 fills, through their getter. Without a
	 * collection or map that belongs to no property, such a getter computes its value.
	 */
	static Set<String> filledThroughGetters(BeanDescription bean, BeanDeserializerBase plain) {
		if (unmappedFields(bean).stream().noneMatch((field) -> isContainer(field.getRawType()))) {
			return Set.of();
		}
		return bean.findProperties()
			.stream()
			.filter((each) -> each.hasGetter() && isContainer(each.getRawPrimaryType()))
			.map(BeanPropertyDefinition::getName)
			.filter((name) -> !plain.hasProperty(name))
			.collect(Collectors.toSet());
	}

	private static List<AnnotatedField> unmappedFields(BeanDescription bean) {
		Set<String> mapped = new HashSet<>();
		bean.findProperties().forEach((property) -> mapped.add(property.getInternalName()));
		mapped.addAll(bean.getIgnoredPropertyNames());
		return StreamSupport.stream(bean.getClassInfo().fields().spliterator(), false)
			.filter((field) -> !field.isTransient() && !field.hasAnnotation(JsonIgnore.class)
					&& !mapped.contains(field.getName()))
			.toList();
	}

	private static boolean isContainer(Class<?> type) {
		return Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type);
	}

}
