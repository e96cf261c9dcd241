package dev.workhorse.autoconfigure.internal.payload;

import java.util.HashSet;
import java.util.Set;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.workhorse.payload.internal.ErasedTypes;
import dev.workhorse.payload.internal.TypeIds;
import org.jspecify.annotations.Nullable;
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
 * Makes Jackson 3 write the type ids that it would omit inside generic values because of
 * type erasure, see {@link ErasedTypes}.
 */
final class Jackson3ErasedTypes extends ValueSerializerModifier {

	@Override
	public ValueSerializer<?> modifySerializer(SerializationConfig config, BeanDescription.Supplier bean,
			ValueSerializer<?> serializer) {
		JsonTypeInfo.Value typeInfo = config.getAnnotationIntrospector()
			.findPolymorphicTypeInfo(config, bean.getClassInfo());
		if (ErasedTypes.canAddTypeId(typeInfo) && serializer instanceof BeanSerializerBase plain) {
			return new TypeIdAddingSerializer(plain, bean.getType(), null);
		}
		return serializer;
	}

	private static @Nullable TypeSerializer withStoredTypeIdName(BeanSerializerBase bean,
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
	 * A serializer that adds the type id when Jackson would write the value without one.
	 */
	private static final class TypeIdAddingSerializer extends ValueSerializer<Object> {

		private final BeanSerializerBase plain;

		private final JavaType type;

		private final @Nullable TypeSerializer typeId;

		TypeIdAddingSerializer(BeanSerializerBase plain, JavaType type, @Nullable TypeSerializer typeId) {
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
			if (hasErasedType(property) && contextual instanceof BeanSerializerBase bean) {
				return new TypeIdAddingSerializer(bean, this.type,
						withStoredTypeIdName(bean, context.findTypeSerializer(this.type)));
			}
			return contextual;
		}

		@Override
		public void serialize(Object value, JsonGenerator generator, SerializationContext context) {
			if (this.typeId == null || context.getAttribute(ErasedTypes.OMIT_TYPE_IDS) != null) {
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
