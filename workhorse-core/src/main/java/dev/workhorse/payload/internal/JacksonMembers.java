package dev.workhorse.payload.internal;

import java.lang.annotation.Annotation;
import java.lang.reflect.Type;
import java.util.List;
import java.util.function.Function;

import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.workhorse.payload.PayloadMember;
import org.jspecify.annotations.Nullable;

import org.springframework.core.ResolvableType;

/**
 * Describes the properties that Jackson 2 or Jackson 3 has found in a class.
 */
public final class JacksonMembers {

	/**
	 * These annotations let an object have members that its deserializer does not list.
	 */
	public static final List<Class<? extends Annotation>> ANNOTATIONS_ALLOWING_UNLISTED_MEMBERS = List
		.of(JsonUnwrapped.class, JsonAnySetter.class, JsonTypeInfo.class);

	/**
	 * How deeply nested type arguments are resolved. A limit is needed because the bound
	 * of a type variable can refer to itself.
	 */
	private static final int MAX_GENERICS_DEPTH = 5;

	private JacksonMembers() {
	}

	/**
	 * Replace the type variables in a type, such as the {@code E} of {@code List<E>},
	 * with actual classes, so that a codec can read JSON as that type.
	 */
	public static Type resolve(ResolvableType type) {
		return resolve(type, ResolvableType::toClass, (each) -> List.of(each.getGenerics()));
	}

	/**
	 * Convert a library's representation of a generic type, such as Jackson's
	 * {@code JavaType}, to a {@link Type} of Java reflection.
	 */
	public static <T> Type resolve(T type, Function<T, Class<?>> classOf, Function<T, List<T>> argumentsOf) {
		return resolve(type, classOf, argumentsOf, 0).getType();
	}

	private static <T> ResolvableType resolve(T type, Function<T, Class<?>> classOf, Function<T, List<T>> argumentsOf,
			int depth) {
		Class<?> raw = classOf.apply(type);
		List<T> arguments = argumentsOf.apply(type);
		if (depth == MAX_GENERICS_DEPTH || arguments.isEmpty() || arguments.size() != raw.getTypeParameters().length) {
			return ResolvableType.forClass(raw);
		}
		return ResolvableType.forClassWithGenerics(raw,
				arguments.stream()
					.map((each) -> resolve(each, classOf, argumentsOf, depth + 1))
					.toArray(ResolvableType[]::new));
	}

	/**
	 * A property of a class.
	 *
	 * @param name its name in JSON
	 * @param fieldName its name in Java
	 * @param aliases its other names in JSON
	 * @param isCaseInsensitive whether its JSON names are matched regardless of upper and
	 * lower case
	 * @param isRequired whether the mapper requires it
	 * @param type the type that it is read as
	 * @param description help text for a person who fills in the property in a form,
	 * {@code null} for none
	 */
	public record Member(String name, String fieldName, List<String> aliases, boolean isCaseInsensitive,
			boolean isRequired, Type type, @Nullable String description) implements PayloadMember {

		/**
		 * Return a copy whose type reflects the property's {@code @JsonFormat}, if it has
		 * one. The type becomes {@code String} if the format has a pattern and the
		 * property is not a container, and otherwise {@code Object}, because its JSON
		 * form is unknown.
		 */
		public Member with(@Nullable JsonFormat format, boolean container) {
			if (format == null) {
				return this;
			}
			boolean text = !format.pattern().isEmpty() && !container;
			return new Member(this.name, this.fieldName, this.aliases, this.isCaseInsensitive, this.isRequired,
					(text) ? String.class : Object.class,
					(text && this.description == null) ? format.pattern() : this.description);
		}

	}

}
