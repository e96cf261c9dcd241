package dev.workhorse.autoconfigure.internal.storeddata;

import java.time.Month;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.StreamSupport;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import dev.workhorse.internal.setup.SetupWarning;
import dev.workhorse.internal.setup.SetupWarnings;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.JacksonModule;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.ext.javatime.ser.MonthSerializer;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.introspect.BeanPropertyDefinition;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.ValueSerializerModifier;

/**
 * Warns of JSON that means one value to Jackson 2 and another to Jackson 3. Stored JSON
 * does not record which version wrote it, so a reader cannot correct the difference. The
 * checks run when Jackson first builds a serializer or deserializer for a class.
 */
public final class Jackson3Ambiguities {

	/**
	 * Reports each warning only once, although every copy of a mapper inspects the same
	 * classes again.
	 */
	private final SetupWarnings warnings = SetupWarnings.shared();

	public JacksonModule module() {
		return new SimpleModule("workhorse-ambiguities").setSerializerModifier(new SerializerCheck())
			.setDeserializerModifier(new DeserializerCheck());
	}

	private void warnOnce(String message) {
		this.warnings.report(SetupWarning.JACKSON_AMBIGUITY, "{}", message);
	}

	private static boolean isNumberedMonth(BeanPropertyDefinition property) {
		JavaType type = property.getPrimaryType();
		while (type.getContentType() != null) {
			type = type.getContentType();
		}
		AnnotatedMember member = property.getPrimaryMember();
		JsonFormat format = (member != null) ? member.getAnnotation(JsonFormat.class) : null;
		return type.hasRawClass(Month.class) && format != null && format.shape().isNumeric();
	}

	private static boolean isAlphabeticallyOrderedArray(DeserializationConfig config, BeanDescription.Supplier bean,
			List<BeanPropertyDefinition> properties) {
		JsonFormat format = bean.getClassAnnotations().get(JsonFormat.class);
		return format != null && format.shape() == JsonFormat.Shape.ARRAY
				&& config.isEnabled(MapperFeature.SORT_PROPERTIES_ALPHABETICALLY)
				&& !bean.getClassAnnotations().has(JsonPropertyOrder.class)
				&& properties.stream()
					.filter((each) -> !each.hasConstructorParameter() && each.getMetadata().getIndex() == null)
					.count() > 1;
	}

	private static boolean isFilledThroughGetter(BeanPropertyDefinition property) {
		return property.hasGetter() && !property.couldDeserialize() && isContainer(property.getRawPrimaryType());
	}

	/**
	 * Whether a class has a collection or map field that belongs to no JSON property. A
	 * getter may expose such a field under another name, and Jackson 3 would then leave
	 * it empty. Without such a field, a getter that has no matching field returns a
	 * computed value, so no data is lost.
	 */
	private static boolean hasUnmappedContainerField(BeanDescription bean) {
		Set<String> names = new HashSet<>(bean.getIgnoredPropertyNames());
		bean.findProperties().forEach((property) -> names.add(property.getInternalName()));
		return StreamSupport.stream(bean.getClassInfo().fields().spliterator(), false)
			.anyMatch((field) -> isContainer(field.getRawType()) && !field.isTransient()
					&& !field.hasAnnotation(JsonIgnore.class) && !names.contains(field.getName()));
	}

	private static boolean isContainer(Class<?> type) {
		return Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type);
	}

	private final class SerializerCheck extends ValueSerializerModifier {

		@Override
		public ValueSerializer<?> modifySerializer(SerializationConfig config, BeanDescription.Supplier bean,
				ValueSerializer<?> serializer) {
			if (serializer instanceof MonthSerializer && !config.isEnabled(DateTimeFeature.ONE_BASED_MONTHS)) {
				warnOnce(
						"Your mapper stores a Month as a number that counts from zero, so nodes with Jackson 2 or with "
								+ "Jackson 3's defaults read March as February. To store its name, which every node can read, "
								+ "register ToStringSerializer for Month");
			}
			return serializer;
		}

	}

	private final class DeserializerCheck extends ValueDeserializerModifier {

		@Override
		public List<BeanPropertyDefinition> updateProperties(DeserializationConfig config,
				BeanDescription.Supplier bean, List<BeanPropertyDefinition> properties) {
			String type = bean.getBeanClass().getName();
			if (isAlphabeticallyOrderedArray(config, bean, properties)) {
				warnOnce(type + " is stored as an array, whose elements Jackson 2 and 3 put in different orders. "
						+ "Add @JsonPropertyOrder with the order that is stored now");
			}
			for (BeanPropertyDefinition property : properties) {
				String place = "The property '%s' of %s".formatted(property.getName(), type);
				if (isNumberedMonth(property) && config.isEnabled(DateTimeFeature.ONE_BASED_MONTHS)) {
					warnOnce(place + " is a Month with a numeric shape, which Jackson 2 counts from zero and "
							+ "Jackson 3 from one. Store the month as an int");
				}
				if (isFilledThroughGetter(property) && !config.isEnabled(MapperFeature.USE_GETTERS_AS_SETTERS)
						&& hasUnmappedContainerField(bean.get())) {
					warnOnce(place + " is not read, because only Jackson 2 fills a collection through its getter. "
							+ "Add a setter, or @JsonIgnore if the value is computed");
				}
			}
			return properties;
		}

	}

}
