package dev.workhorse.autoconfigure.internal.storeddata;

import java.lang.reflect.Modifier;
import java.time.temporal.Temporal;
import java.util.Calendar;
import java.util.Collections;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.workhorse.payload.internal.CodecLog;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.deser.BeanDeserializerBuilder;
import tools.jackson.databind.deser.SettableBeanProperty;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.introspect.AnnotatedField;
import tools.jackson.databind.introspect.BeanPropertyDefinition;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;

import org.springframework.util.ObjectUtils;

/**
 * Makes Jackson 3 restore final fields. It writes them, but by default only Jackson 2
 * reads them back. A field keeps its initial value if that value already produces the
 * stored JSON, because reading would turn a {@code BigDecimal} in a map into a
 * {@code Double}, and lose the map's order.
 */
public final class Jackson3FinalFields extends ValueDeserializerModifier {

	private static final List<Class<?>> IMMUTABLE_COLLECTIONS = List.of(List.of().getClass(), Set.of().getClass(),
			Map.of().getClass(), Collections.emptyList().getClass(), Collections.emptySet().getClass(),
			Collections.emptyMap().getClass());

	private final CodecLog log = new CodecLog();

	private final JsonMapper finalFieldSettingMapper;

	private Jackson3FinalFields(JsonMapper overwriting) {
		this.finalFieldSettingMapper = overwriting;
	}

	/**
	 * Return a copy of a mapper that reads final fields.
	 */
	public static JsonMapper readingFinalFields(JsonMapper mapper) {
		JsonMapper overwriting = mapper.rebuild().enable(MapperFeature.ALLOW_FINAL_FIELDS_AS_MUTATORS).build();
		return overwriting.rebuild()
			.addModule(new SimpleModule("workhorse-final-fields")
				.setDeserializerModifier(new Jackson3FinalFields(overwriting)))
			.build();
	}

	@Override
	public BeanDeserializerBuilder updateBuilder(DeserializationConfig config, BeanDescription.Supplier bean,
			BeanDeserializerBuilder builder) {
		for (BeanPropertyDefinition definition : bean.get().findProperties()) {
			SettableBeanProperty property = builder.findProperty(definition.getFullName());
			// Skip fields with @JsonProperty, which Jackson always sets.
			if (property != null && property.getMember() instanceof AnnotatedField field
					&& Modifier.isFinal(field.getModifiers()) && !field.hasAnnotation(JsonProperty.class)) {
				builder.addOrReplaceProperty(new FinalField(property), true);
			}
		}
		return builder;
	}

	private @Nullable Object chooseFieldValue(SettableBeanProperty property, @Nullable Object initial,
			@Nullable Object stored) {
		if (ObjectUtils.isEmpty(initial) == ObjectUtils.isEmpty(stored)
				&& serializesToStoredValue(initial, stored, property.getType())) {
			// Equal JSON is not enough: a Set in a field of type Collection is read as a
			// List.
			return (isEmptyAndImmutable(initial) && Objects.equals(initial, stored)) ? stored : initial;
		}
		this.log.logOnce("Set the final field {} to its stored value. To keep the constructor's, mark it @JsonIgnore",
				property.getMember().getFullName());
		return stored;
	}

	/**
	 * Whether a value is one of the JDK's empty immutable collections. Such a value is
	 * replaced by the deserialized collection, so that the handler can add to it, as it
	 * can with Jackson 2. A collection of any other class is kept, because it may be a
	 * view of another field, or have its own order.
	 */
	private static boolean isEmptyAndImmutable(@Nullable Object value) {
		return value != null && IMMUTABLE_COLLECTIONS.contains(value.getClass()) && ObjectUtils.isEmpty(value);
	}

	private boolean serializesToStoredValue(@Nullable Object initial, @Nullable Object stored, JavaType type) {
		// Return false, so that the stored value replaces the field's initial value, in
		// two cases where equal JSON proves nothing: an application class may deserialize
		// properties that it does not serialize, and a date or time may have been
		// initialized to the current time.
		if (initial instanceof Date || initial instanceof Calendar || initial instanceof Temporal
				|| (!type.isContainerType() && !type.isRecordType() && !type.isEnumType()
						&& !type.getRawClass().getPackageName().startsWith("java."))) {
			return false;
		}
		try {
			Object reread = this.finalFieldSettingMapper
				.readValue(this.finalFieldSettingMapper.writeValueAsString(initial), type);
			return toJsonTree(reread).equals(Jackson3FinalFields::zeroIfEqual, toJsonTree(stored));
		}
		catch (RuntimeException ex) {
			return false;
		}
	}

	/**
	 * Whether JSON has every value of the stored JSON in its place. It may have further
	 * members.
	 */
	public static boolean containsValues(JsonNode json, JsonNode stored) {
		if (stored.isObject()) {
			return json.isObject() && stored.properties()
				.stream()
				.allMatch((member) -> containsValues(json.path(member.getKey()), member.getValue()));
		}
		if (stored.isArray()) {
			return json.isArray() && json.size() == stored.size()
					&& IntStream.range(0, stored.size()).allMatch((i) -> containsValues(json.get(i), stored.get(i)));
		}
		return zeroIfEqual(json, stored) == 0 || (stored.isNull() && json.isMissingNode());
	}

	private JsonNode toJsonTree(@Nullable Object value) {
		return this.finalFieldSettingMapper.valueToTree(value);
	}

	// Compares doubles by numeric value, because PostgreSQL's jsonb returns 2.0E7 as
	// 20000000.
	private static int zeroIfEqual(JsonNode initial, JsonNode stored) {
		boolean same = initial.equals(stored) || (initial.isDouble() && stored.isNumber()
				&& initial.decimalValue().compareTo(stored.decimalValue()) == 0);
		return (same) ? 0 : 1;
	}

	private final class FinalField extends SettableBeanProperty.Delegating {

		FinalField(SettableBeanProperty plain) {
			super(plain);
		}

		@Override
		protected SettableBeanProperty withDelegate(SettableBeanProperty plain) {
			return new FinalField(plain);
		}

		@Override
		public void deserializeAndSet(JsonParser parser, DeserializationContext context, Object bean) {
			Object initial = getMember().getValue(bean);
			super.deserializeAndSet(parser, context, bean);
			super.set(context, bean, chooseFieldValue(this, initial, getMember().getValue(bean)));
		}

		@Override
		public void set(DeserializationContext context, Object bean, @Nullable Object stored) {
			super.set(context, bean, chooseFieldValue(this, getMember().getValue(bean), stored));
		}

	}

}
