package dev.workhorse.payload.internal;

import java.util.EnumSet;
import java.util.Set;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.workhorse.internal.setup.SetupWarning;
import dev.workhorse.internal.setup.SetupWarnings;
import org.jspecify.annotations.Nullable;

/**
 * Decides which polymorphic type ids are written where Java's type erasure hides the
 * declared type from Jackson, as in a payload {@code List<Shape>} or
 * {@code Envelope<Shape>}. A type id that is a JSON property is written under the
 * prefixed name from {@link TypeIds}. A type id that needs a wrapper object or array is
 * not written, because the wrapper would move the members that a handler of untyped JSON
 * reads. It causes a warning instead.
 */
public final class ErasedTypes {

	/**
	 * The key of a Jackson writer attribute. If it is set, no extra type ids are written
	 * inside generic values, which gives the JSON that earlier releases stored.
	 */
	public static final Object OMIT_TYPE_IDS = new Object();

	private static final Set<JsonTypeInfo.As> WRAPPER_INCLUSIONS = EnumSet.of(JsonTypeInfo.As.WRAPPER_OBJECT,
			JsonTypeInfo.As.WRAPPER_ARRAY);

	private final SetupWarnings warnings = SetupWarnings.shared();

	public static boolean canLoseTypeId(JsonTypeInfo.@Nullable Value typeInfo) {
		return typeInfo != null && (typeInfo.getInclusionType() == JsonTypeInfo.As.PROPERTY
				|| WRAPPER_INCLUSIONS.contains(typeInfo.getInclusionType()));
	}

	public boolean canWriteTypeIdOrWarn(Class<?> type, JsonTypeInfo.As inclusion) {
		if (WRAPPER_INCLUSIONS.contains(inclusion)) {
			this.warnings.reportOnce(SetupWarning.PAYLOAD_LOSS, type.getName(),
					"{} is stored without its type id inside a generic value, so it cannot be read back as that class. "
							+ "Put it into a record that declares its type, or use @JsonTypeInfo(include = PROPERTY)",
					type.getName());
			return false;
		}
		return true;
	}

}
