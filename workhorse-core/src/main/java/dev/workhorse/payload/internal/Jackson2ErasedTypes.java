package dev.workhorse.payload.internal;

import java.io.IOException;
import java.util.HashSet;
import java.util.Set;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.jsontype.TypeSerializer;
import com.fasterxml.jackson.databind.jsontype.impl.AsPropertyTypeSerializer;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import com.fasterxml.jackson.databind.ser.ContextualSerializer;
import com.fasterxml.jackson.databind.ser.ResolvableSerializer;
import com.fasterxml.jackson.databind.ser.std.BeanSerializerBase;
import com.fasterxml.jackson.databind.util.NameTransformer;
import org.jspecify.annotations.Nullable;

/**
 * Makes Jackson 2 write polymorphic type ids inside generic values such as
 * {@code List<Shape>}, where it would omit them because of type erasure. See
 * {@link ErasedTypes}.
 */
public final class Jackson2ErasedTypes extends BeanSerializerModifier {

	@Override
	public JsonSerializer<?> modifySerializer(SerializationConfig config, BeanDescription bean,
			JsonSerializer<?> serializer) {
		JsonTypeInfo.Value typeInfo = config.getAnnotationIntrospector()
			.findPolymorphicTypeInfo(config, bean.getClassInfo());
		if (ErasedTypes.canAddTypeId(typeInfo) && serializer instanceof BeanSerializerBase plain) {
			return new TypeIdWritingSerializer(plain, bean.getType(), null);
		}
		return serializer;
	}

	private static @Nullable TypeSerializer withPrefixedPropertyName(BeanSerializerBase bean,
			@Nullable TypeSerializer typeId) {
		if (typeId == null || typeId.getTypeInclusion() != JsonTypeInfo.As.PROPERTY) {
			return null;
		}
		Set<String> written = new HashSet<>();
		bean.properties().forEachRemaining((property) -> written.add(property.getName()));
		String name = typeId.getPropertyName();
		return (!written.contains(name))
				? new AsPropertyTypeSerializer(typeId.getTypeIdResolver(), null, TypeIds.storedName(name)) : null;
	}

	private static boolean hasErasedType(@Nullable BeanProperty property) {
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
	 * A serializer that writes the polymorphic type id of a value even when Jackson would
	 * serialize the value without it.
	 */
	private static final class TypeIdWritingSerializer extends JsonSerializer<Object>
			implements ContextualSerializer, ResolvableSerializer {

		private final BeanSerializerBase plain;

		private final JavaType type;

		private final @Nullable TypeSerializer typeId;

		TypeIdWritingSerializer(BeanSerializerBase plain, JavaType type, @Nullable TypeSerializer typeId) {
			this.plain = plain;
			this.type = type;
			this.typeId = typeId;
		}

		@Override
		public void resolve(SerializerProvider context) throws JsonMappingException {
			this.plain.resolve(context);
		}

		@Override
		public JsonSerializer<?> createContextual(SerializerProvider context, @Nullable BeanProperty property)
				throws JsonMappingException {
			JsonSerializer<?> contextual = this.plain.createContextual(context, property);
			if (hasErasedType(property) && contextual instanceof BeanSerializerBase bean) {
				return new TypeIdWritingSerializer(bean, this.type,
						withPrefixedPropertyName(bean, context.findTypeSerializer(this.type)));
			}
			return contextual;
		}

		@Override
		public void serialize(Object value, JsonGenerator generator, SerializerProvider context) throws IOException {
			if (this.typeId == null || context.getAttribute(ErasedTypes.OMIT_TYPE_IDS) != null) {
				this.plain.serialize(value, generator, context);
			}
			else {
				this.plain.serializeWithType(value, generator, context, this.typeId);
			}
		}

		@Override
		public void serializeWithType(Object value, JsonGenerator generator, SerializerProvider context,
				TypeSerializer declared) throws IOException {
			this.plain.serializeWithType(value, generator, context, declared);
		}

		@Override
		public JsonSerializer<Object> unwrappingSerializer(NameTransformer names) {
			return this.plain.unwrappingSerializer(names);
		}

		@Override
		public boolean usesObjectId() {
			return this.plain.usesObjectId();
		}

	}

}
