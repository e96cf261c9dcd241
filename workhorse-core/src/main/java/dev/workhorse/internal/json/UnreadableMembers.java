package dev.workhorse.internal.json;

import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.workhorse.payload.PayloadCodec;
import dev.workhorse.payload.PayloadException;
import org.jspecify.annotations.Nullable;

/**
 * Reads one object without the members that its codec cannot read, so that the others can
 * be compared.
 */
final class UnreadableMembers {

	private static final JsonMapper JSON = JsonMapper.builder()
		.enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
		.disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
		.build();

	private final Class<?> owner;

	private final List<StateField> fields = new ArrayList<>();

	UnreadableMembers(Class<?> owner) {
		this.owner = owner;
	}

	List<StateField> fields() {
		return this.fields;
	}

	/**
	 * Read the object with {@code null} for each unreadable member.
	 * @throws PayloadException if no field is to blame for a failure
	 */
	@Nullable Object readOthers(PayloadCodec codec, String json, Type type) {
		String rest = json;
		while (true) {
			try {
				return codec.readInOrder(rest, type);
			}
			catch (PayloadException ex) {
				rest = withoutCause(rest, ex);
			}
		}
	}

	private String withoutCause(String json, PayloadException failure) {
		String name = failure.path().split("[.\\[]", 2)[0];
		this.fields.add(StateField.of(this.owner)
			.stream()
			.filter((state) -> !name.isEmpty() && state.isNamed(name) && !this.fields.contains(state))
			.findFirst()
			.orElseThrow(() -> failure));
		try {
			return JSON.readValue(json, ObjectNode.class).putNull(name).toString();
		}
		catch (JsonProcessingException ex) {
			throw failure;
		}
	}

}
