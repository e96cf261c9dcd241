package dev.workhorse.autoconfigure.internal.endpoint.route;

import java.util.regex.Pattern;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.TextNode;
import org.jspecify.annotations.Nullable;

/**
 * The payload of a signal or a new job, as an operator or a script has sent it.
 *
 * @param text the payload as JSON text, with its numbers as they were sent
 * @param value the parsed payload
 */
public record TypedJson(String text, @Nullable Object value) {

	/** The parameter that carries the payload. */
	public static final Parameter<String> PAYLOAD = Parameter.text("payload").withJsonShape(Parameter.JsonShape.JSON);

	private static final JsonMapper JSON = JsonMapper.builder()
		.enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
		.enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS, DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
		.build();

	private static final Pattern START_OF_JSON = Pattern.compile("\\s*[{\\[\"]");

	/**
	 * Parse text as JSON if possible, and otherwise take it as a string. So {@code 1}
	 * becomes a number, and {@code APPROVED} a string.
	 */
	public static TypedJson parse(@Nullable String text) {
		if (text == null) {
			return new TypedJson("null", null);
		}
		try {
			return new TypedJson(text, JSON.readValue(text, Object.class));
		}
		catch (JsonProcessingException ex) {
			if (!START_OF_JSON.matcher(text).lookingAt()) {
				return new TypedJson(TextNode.valueOf(text).toString(), text);
			}
			throw Refusal.of("payload", "must be JSON text, such as {\"approved\": true}, but " + describeMistake(ex));
		}
	}

	private static String describeMistake(JsonProcessingException ex) {
		JsonLocation at = ex.getLocation();
		return (ex instanceof StreamConstraintsException || at == null)
				? "is nested too deeply, or has too long a number or name"
				: "has a syntax error or a repeated name at line %d, column %d".formatted(at.getLineNr(),
						at.getColumnNr());
	}

}
