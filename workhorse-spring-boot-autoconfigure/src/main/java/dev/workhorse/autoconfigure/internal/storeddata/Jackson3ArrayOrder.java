package dev.workhorse.autoconfigure.internal.storeddata;

import java.util.List;
import java.util.stream.StreamSupport;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import dev.workhorse.payload.PayloadException;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.introspect.AnnotatedField;
import tools.jackson.databind.introspect.BeanPropertyDefinition;

/**
 * Refuses to read a class from an array whose elements Jackson 2 writes in the order of
 * the fields, and Jackson 3 in that of the alphabet. Stored JSON does not record which of
 * them wrote it.
 */
public final class Jackson3ArrayOrder extends ValueDeserializerModifier {

	@Override
	public List<BeanPropertyDefinition> updateProperties(DeserializationConfig config, BeanDescription.Supplier bean,
			List<BeanPropertyDefinition> properties) {
		JsonFormat format = bean.getClassAnnotations().get(JsonFormat.class);
		if (format != null && format.shape() == JsonFormat.Shape.ARRAY
				&& config.isEnabled(MapperFeature.SORT_PROPERTIES_ALPHABETICALLY)
				&& !bean.getClassAnnotations().has(JsonPropertyOrder.class) && !isInOrderOfFields(bean, properties)) {
			throw new UnknownOrderException(bean.getBeanClass());
		}
		return properties;
	}

	private static boolean isInOrderOfFields(BeanDescription.Supplier bean, List<BeanPropertyDefinition> properties) {
		List<String> sorted = properties.stream()
			.filter((each) -> !each.hasConstructorParameter() && each.getMetadata().getIndex() == null)
			.map(BeanPropertyDefinition::getInternalName)
			.toList();
		return sorted.size() < 2 || StreamSupport.stream(bean.getClassInfo().fields().spliterator(), false)
			.map(AnnotatedField::getName)
			.filter(sorted::contains)
			.toList()
			.equals(sorted);
	}

	/**
	 * Thrown for a class that does not declare its order.
	 */
	public static final class UnknownOrderException extends PayloadException {

		UnknownOrderException(Class<?> type) {
			super(type.getName() + " is stored as an array, whose elements Jackson 2 puts in the order of the fields, "
					+ "and Jackson 3 in that of the alphabet. Add @JsonPropertyOrder with the order that is stored",
					null);
		}

	}

}
