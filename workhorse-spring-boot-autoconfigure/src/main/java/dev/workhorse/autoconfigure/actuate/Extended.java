package dev.workhorse.autoconfigure.actuate;

import java.util.LinkedHashMap;
import java.util.Map;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/**
 * Adds JSON members to a released descriptor, whose record components cannot change. Over
 * HTTP, they appear next to the members of the descriptor. Java and JMX callers of
 * {@link WorkhorseEndpoint} get the descriptor alone, because Java callers cast the
 * result.
 */
final class Extended implements OperationResponseBody {

	private final Object descriptor;

	private final Map<String, Object> members = new LinkedHashMap<>();

	Extended(Record descriptor) {
		this.descriptor = descriptor;
	}

	/**
	 * Add a member, unless its value is {@code null}.
	 */
	Extended with(String name, @Nullable Object value) {
		if (value != null) {
			this.members.put(name, value);
		}
		return this;
	}

	@JsonProperty
	@JsonUnwrapped
	Object descriptor() {
		return this.descriptor;
	}

	@JsonAnyGetter
	Map<String, Object> members() {
		return this.members;
	}

	/**
	 * Remove the added members from a response, or from the items of a page.
	 */
	static @Nullable OperationResponseBody unwrap(@Nullable OperationResponseBody body) {
		if (body instanceof PageDescriptor<?> page) {
			return new PageDescriptor<>(page.items().stream().map(Extended::descriptorOf).toList(), page.next());
		}
		return (body != null) ? (OperationResponseBody) descriptorOf(body) : null;
	}

	private static Object descriptorOf(Object value) {
		return (value instanceof Extended extended) ? extended.descriptor : value;
	}

}
