package dev.workhorse.internal.answer;

import java.math.BigDecimal;
import java.util.Map;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.MissingNode;

/**
 * Parses and compares JSON as PostgreSQL stores it: {@code 2E1} is {@code 20}, but
 * {@code 20.0} is not.
 */
final class ExactJson {

	private static final JsonMapper mapper = JsonMapper
		.builder(JsonFactory.builder()
			.streamReadConstraints(StreamReadConstraints.builder().maxNameLength(Integer.MAX_VALUE).build())
			.build())
		.enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
		.disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
		.build();

	private ExactJson() {
	}

	static JsonNode parseOrMissing(String json) {
		try {
			return mapper.readTree(json);
		}
		catch (JsonProcessingException ex) {
			return MissingNode.getInstance();
		}
	}

	static String asStored(JsonNode value) {
		try {
			return mapper.writer().with(JsonGenerator.Feature.WRITE_BIGDECIMAL_AS_PLAIN).writeValueAsString(value);
		}
		catch (JsonProcessingException ex) {
			return value.toString();
		}
	}

	static boolean isSame(JsonNode one, JsonNode other) {
		return one.equals((left, right) -> (isSameScalar(left, right)) ? 0 : 1, other);
	}

	/**
	 * Whether two values are the same, except that objects in the first may have more
	 * members.
	 */
	static boolean includes(JsonNode whole, JsonNode part) {
		if (whole.isObject() && part.isObject()) {
			for (Map.Entry<String, JsonNode> member : part.properties()) {
				if (!includes(whole.path(member.getKey()), member.getValue())) {
					return false;
				}
			}
			return true;
		}
		if (whole.isArray() && part.isArray()) {
			for (int i = 0; i < part.size(); i++) {
				if (!includes(whole.path(i), part.get(i))) {
					return false;
				}
			}
			return whole.size() == part.size();
		}
		return isSameScalar(whole, part);
	}

	private static boolean isSameScalar(JsonNode one, JsonNode other) {
		if (!one.isNumber() || !other.isNumber()) {
			return one.equals(other);
		}
		BigDecimal left = one.decimalValue();
		BigDecimal right = other.decimalValue();
		return left.compareTo(right) == 0 && Math.max(left.scale(), 0) == Math.max(right.scale(), 0);
	}

}
