package dev.workhorse.internal.answer;

import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

import com.fasterxml.jackson.databind.JsonNode;

/**
 * Checks one JSON value against its schema, without checking its members or elements.
 * Unlike JSON Schema, this accepts scalars that convert without loss, such as
 * {@code "12.50"} for a number, because client programs send such values.
 *
 * @param schema the schema of the value
 */
record ValueRule(JsonNode schema) {

	/** The max number of members or choices that a message lists. */
	private static final int MAX_ITEMS_IN_MESSAGE = 20;

	private static final Pattern INTEGER = Pattern.compile("-?(0|[1-9]\\d{0,999})");

	private static final Pattern NUMBER = Pattern.compile(INTEGER + "(\\.\\d+)?([eE][+-]?\\d{1,3})?");

	boolean accepts(JsonNode value) {
		if (this.schema.has("enum")) {
			return Stream.concat(elements(this.schema.path("enum")), elements(this.schema.path("enumAliases")))
				.anyMatch((choice) -> matchesEnumValue(choice, value));
		}
		if (value.isNull()) {
			return !this.schema.path("type").isTextual();
		}
		return switch (type()) {
			case "boolean" -> value.asText().equals("true") || value.asText().equals("false");
			case "integer" -> isInteger(value) && isInRange(new BigInteger(value.asText()));
			case "number" -> value.isNumber() || NUMBER.matcher(value.asText()).matches();
			case "string" -> format().map((format) -> value.isTextual() && format.accepts(value.asText()))
				.orElse(value.isValueNode());
			case "array" -> value.isArray();
			case "object" -> value.isObject() && value.size() >= this.schema.path("minProperties").asInt();
			default -> true;
		};
	}

	String describeExpectedValue() {
		if (this.schema.has("enum")) {
			return joinTruncated(" or ",
					elements(this.schema.path("enum")).filter((choice) -> !choice.isNull()).map(JsonNode::toString));
		}
		return switch (type()) {
			case "boolean" -> "true or false";
			case "integer" -> "a whole number";
			case "number" -> "a number such as 12.50";
			case "string" -> format().map(TextFormat::describeWithExample).orElse("text");
			case "array" -> "a list";
			case "object" -> (this.schema.path("properties").isEmpty()) ? "an object"
					: "an object with the members " + joinTruncated(", ",
							this.schema.path("properties").properties().stream().map(ValueRule::describeMember));
			default -> "a JSON value";
		};
	}

	/**
	 * Describe the kind of a refused value for a message, without quoting the value.
	 */
	String describeActualValue(JsonNode value) {
		if (type().equals("integer") && isInteger(value)) {
			return "outside %s to %s".formatted(this.schema.path("minimum"), this.schema.path("maximum"));
		}
		return switch (value.getNodeType()) {
			case NULL -> "missing";
			case BOOLEAN -> "a boolean";
			case NUMBER -> (value.isIntegralNumber()) ? "a number" : "a decimal number";
			case STRING -> (type().equals("string") || this.schema.has("enum")) ? "other text" : "text";
			case ARRAY -> "a list";
			default -> (value.isEmpty()) ? "an empty object" : "an object";
		};
	}

	private boolean matchesEnumValue(JsonNode choice, JsonNode value) {
		return choice.equals(value) || (this.schema.path("enumIgnoresCase").asBoolean() && choice.isTextual()
				&& value.isTextual() && choice.asText().equalsIgnoreCase(value.asText()));
	}

	private String type() {
		JsonNode type = this.schema.path("type");
		return ((type.isArray()) ? type.path(0) : type).asText();
	}

	private Optional<TextFormat> format() {
		return TextFormat.labeled(this.schema.path("format").asText());
	}

	private static boolean isInteger(JsonNode value) {
		return !value.isFloatingPointNumber() && INTEGER.matcher(value.asText()).matches();
	}

	private boolean isInRange(BigInteger value) {
		return (!this.schema.has("minimum") || value.compareTo(this.schema.path("minimum").bigIntegerValue()) >= 0)
				&& (!this.schema.has("maximum") || value.compareTo(this.schema.path("maximum").bigIntegerValue()) <= 0);
	}

	private static String describeMember(Map.Entry<String, JsonNode> member) {
		return (member.getValue().has("enum"))
				? "%s (%s)".formatted(member.getKey(), new ValueRule(member.getValue()).describeExpectedValue())
				: member.getKey();
	}

	private static String joinTruncated(String separator, Stream<String> texts) {
		List<String> all = texts.toList();
		if (all.size() <= MAX_ITEMS_IN_MESSAGE) {
			return String.join(separator, all);
		}
		return String.join(separator, all.subList(0, MAX_ITEMS_IN_MESSAGE)) + separator
				+ (all.size() - MAX_ITEMS_IN_MESSAGE) + " more";
	}

	static Stream<JsonNode> elements(JsonNode array) {
		return StreamSupport.stream(array.spliterator(), false);
	}

}
