package dev.workhorse.autoconfigure.internal.payload;

import java.util.EnumSet;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.workhorse.payload.PayloadCodec;
import dev.workhorse.payload.TypeIds;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.jsontype.TypeSerializer;
import tools.jackson.databind.jsontype.impl.AsPropertyTypeSerializer;
import tools.jackson.databind.ser.ValueSerializerModifier;
import tools.jackson.databind.ser.bean.BeanSerializerBase;
import tools.jackson.databind.util.NameTransformer;

/**
 * Writes the type property of a {@link JsonTypeInfo} class where erasure hides the
 * declared type from Jackson, as in a payload {@code List<Shape>} or
 * {@code Envelope<Shape>}, under the name that {@link TypeIds} gives it. Wrappers are not
 * added: they would move the members that a handler of untyped JSON reads. They cause a
 * warning instead.
 */
final class Jackson3ErasedTypes extends ValueSerializerModifier {

	/** Set this attribute to write the form that earlier releases stored. */
	static final Object OMIT = new Object();

	private static final Logger logger = LoggerFactory.getLogger(PayloadCodec.class);

	private static final Set<JsonTypeInfo.As> ERASABLE = EnumSet.of(JsonTypeInfo.As.PROPERTY,
			JsonTypeInfo.As.WRAPPER_OBJECT, JsonTypeInfo.As.WRAPPER_ARRAY);

	private final Set<JavaType> reported = ConcurrentHashMap.newKeySet();

	@Override
	public ValueSerializer<?> modifySerializer(SerializationConfig config, BeanDescription.Supplier bean,
			ValueSerializer<?> serializer) {
		JsonTypeInfo.Value typeInfo = config.getAnnotationIntrospector()
			.findPolymorphicTypeInfo(config, bean.getClassInfo());
		if (typeInfo != null && ERASABLE.contains(typeInfo.getInclusionType())
				&& serializer instanceof BeanSerializerBase plain) {
			return new TypedSerializer(plain, bean.getType(), null);
		}
		return serializer;
	}

	private void reportMissingWrapper(JavaType type) {
		if (this.reported.add(type)) {
			logger.warn(
					"{} is stored without its type id inside a generic value, so it cannot be read back as that class. "
							+ "Put it into a record that declares its type, or use @JsonTypeInfo(include = PROPERTY)",
					type.getRawClass().getName());
		}
	}

	private static @Nullable TypeSerializer prefixed(BeanSerializerBase bean, @Nullable TypeSerializer typeId) {
		if (typeId == null || typeId.getTypeInclusion() != JsonTypeInfo.As.PROPERTY) {
			return typeId;
		}
		Set<String> written = new HashSet<>();
		bean.properties().forEachRemaining((property) -> written.add(property.getName()));
		String name = typeId.getPropertyName();
		return (!written.contains(name))
				? new AsPropertyTypeSerializer(typeId.getTypeIdResolver(), null, TypeIds.storedName(name)) : null;
	}

	private static boolean isErased(@Nullable BeanProperty property) {
		if (property == null || property.getMember() == null) {
			return true;
		}
		JavaType type = property.getType();
		while (type.getContentType() != null) {
			type = type.getContentType();
		}
		return type.isJavaLangObject() && property.getMember().getDeclaringClass().getTypeParameters().length > 0;
	}

	/**
	 * Adds the type property when Jackson asks for a value without it.
	 */
	private final class TypedSerializer extends ValueSerializer<Object> {

		private final BeanSerializerBase plain;

		private final JavaType type;

		private final @Nullable TypeSerializer typeId;

		TypedSerializer(BeanSerializerBase plain, JavaType type, @Nullable TypeSerializer typeId) {
			this.plain = plain;
			this.type = type;
			this.typeId = typeId;
		}

		@Override
		public void resolve(SerializationContext context) {
			this.plain.resolve(context);
		}

		@Override
		public ValueSerializer<?> createContextual(SerializationContext context, @Nullable BeanProperty property) {
			ValueSerializer<?> contextual = this.plain.createContextual(context, property);
			if (isErased(property) && contextual instanceof BeanSerializerBase bean) {
				return new TypedSerializer(bean, this.type, prefixed(bean, context.findTypeSerializer(this.type)));
			}
			return contextual;
		}

		@Override
		public void serialize(Object value, JsonGenerator generator, SerializationContext context) {
			if (this.typeId == null || context.getAttribute(OMIT) != null) {
				this.plain.serialize(value, generator, context);
			}
			else if (this.typeId.getTypeInclusion() == JsonTypeInfo.As.WRAPPER_OBJECT
					|| this.typeId.getTypeInclusion() == JsonTypeInfo.As.WRAPPER_ARRAY) {
				reportMissingWrapper(this.type);
				this.plain.serialize(value, generator, context);
			}
			else {
				this.plain.serializeWithType(value, generator, context, this.typeId);
			}
		}

		@Override
		public void serializeWithType(Object value, JsonGenerator generator, SerializationContext context,
				TypeSerializer declared) {
			this.plain.serializeWithType(value, generator, context, declared);
		}

		@Override
		public ValueSerializer<Object> unwrappingSerializer(NameTransformer names) {
			return this.plain.unwrappingSerializer(names);
		}

		@Override
		public boolean usesObjectId() {
			return this.plain.usesObjectId();
		}

	}

}
