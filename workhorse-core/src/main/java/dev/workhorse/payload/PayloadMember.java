package dev.workhorse.payload;

import java.lang.reflect.Type;
import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * A member of the JSON object from which a {@link PayloadCodec} reads a class.
 *
 * @see PayloadCodec#members
 */
public interface PayloadMember {

	/**
	 * Return the name of the member in JSON.
	 * @return the name
	 */
	String name();

	/**
	 * Return the type that the member is read as.
	 * @return the type, or {@code Object.class} if the member has a custom JSON format or
	 * deserializer
	 */
	Type type();

	/**
	 * Return the name of the Java field that holds the member's value. Workhorse reads
	 * its nullness annotations and its initial value.
	 * @return the name of the field, by default that of the member
	 */
	default String fieldName() {
		return name();
	}

	/**
	 * Return whether the codec's own configuration declares the member as required.
	 * @return {@code false} by default
	 */
	default boolean isRequired() {
		return false;
	}

	/**
	 * Return the other names under which the member is read.
	 * @return the names, by default none
	 */
	default List<String> aliases() {
		return List.of();
	}

	/**
	 * Return whether the member's name and aliases are matched regardless of upper and
	 * lower case.
	 * @return {@code false} by default
	 */
	default boolean isCaseInsensitive() {
		return false;
	}

	/**
	 * Return help text for a person who enters the member's value in a form.
	 * @return the help text, or {@code null} if there is none, which is the default
	 */
	default @Nullable String description() {
		return null;
	}

}
