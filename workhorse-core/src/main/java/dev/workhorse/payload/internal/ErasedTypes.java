package dev.workhorse.payload.internal;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.workhorse.payload.PayloadException;
import org.jspecify.annotations.Nullable;

/**
 * Decides which polymorphic type ids are written where Java's type erasure hides the
 * declared type from Jackson, as in a payload {@code List<Shape>} or
 * {@code Envelope<Shape>}. A type id that is a JSON property is written under the
 * prefixed name from {@link TypeIds}. A type id that needs a wrapper object or array is
 * not written, because the wrapper would move the members that a handler of untyped JSON
 * reads. A class that needs it fails to read the value.
 */
public final class ErasedTypes {

	/**
	 * The key of a Jackson writer attribute. If it is set, no extra type ids are written
	 * inside generic values, which gives the JSON that earlier releases stored.
	 */
	public static final Object OMIT_TYPE_IDS = new Object();

	private static final Set<JsonTypeInfo.As> WRAPPER_INCLUSIONS = EnumSet.of(JsonTypeInfo.As.WRAPPER_OBJECT,
			JsonTypeInfo.As.WRAPPER_ARRAY);

	private ErasedTypes() {
	}

	/**
	 * Whether a class has a type id that can be written where Jackson omits it.
	 */
	public static boolean canAddTypeId(JsonTypeInfo.@Nullable Value typeInfo) {
		return typeInfo != null && typeInfo.getInclusionType() == JsonTypeInfo.As.PROPERTY;
	}

	/**
	 * Add the cure to the failure to read a generic value, if it needs wrappers.
	 */
	static PayloadException explain(PayloadException failure, List<JsonTypeInfo> declared) {
		if (declared.stream().map(JsonTypeInfo::include).noneMatch(WRAPPER_INCLUSIONS::contains)) {
			return failure;
		}
		return new PayloadException(failure.getMessage()
				+ ". A type id that needs a wrapper is not stored inside a generic "
				+ "value. Put the value into a record that declares its type, or use @JsonTypeInfo(include = PROPERTY)",
				failure.path(), failure.getCause());
	}

}
