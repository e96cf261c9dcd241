package dev.workhorse.internal.search;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonStreamContext;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.io.JsonStringEncoder;
import dev.workhorse.EnqueueKey;
import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Finds a text as whole words: {@code 4711} is in {@code order-4711}, but not in
 * {@code 14711}.
 */
final class SearchText {

	private static final JsonFactory json = JsonFactory.builder()
		.streamReadConstraints(StreamReadConstraints.builder()
			.maxNameLength(Integer.MAX_VALUE)
			.maxStringLength(Integer.MAX_VALUE)
			.maxNumberLength(Integer.MAX_VALUE)
			.maxNestingDepth(Integer.MAX_VALUE)
			.build())
		.build();

	private final String text;

	private final Pattern words;

	private final @Nullable BiPredicate<String, Object> searchable;

	SearchText(String text, @Nullable BiPredicate<String, Object> searchable) {
		this.text = text;
		this.searchable = searchable;
		String start = (Character.isLetterOrDigit(text.codePointAt(0))) ? "(?<![\\p{L}\\p{N}])" : "";
		String end = (Character.isLetterOrDigit(text.codePointBefore(text.length()))) ? "(?![\\p{L}\\p{N}])" : "";
		this.words = Pattern.compile(start + Pattern.quote(text) + end,
				Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE);
	}

	EnqueueKey asKey(String scope) {
		return new EnqueueKey(scope, this.text);
	}

	MapSqlParameterSource values() {
		return new MapSqlParameterSource("text", this.text)
			.addValue("json_text", new String(JsonStringEncoder.getInstance().quoteAsString(this.text)))
			.addValue("key_length", EnqueueKey.of(this.text).length())
			.addValue("in_payloads", this.searchable != null);
	}

	boolean isIn(@Nullable String value) {
		return value != null && this.words.matcher(value).find();
	}

	@Nullable String pathIn(@Nullable String payload) {
		if (payload == null || this.searchable == null) {
			return null;
		}
		try (JsonParser parser = json.createParser(payload)) {
			for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
				if (token.isScalarValue() && token != JsonToken.VALUE_NULL && isIn(parser.getText())) {
					String path = path(parser.getParsingContext());
					if (this.searchable.test(path, value(parser, token))) {
						return path;
					}
				}
			}
			return null;
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private static Object value(JsonParser parser, JsonToken token) throws IOException {
		if (token.isBoolean()) {
			return parser.getBooleanValue();
		}
		return (token.isNumeric()) ? parser.getNumberValueExact() : parser.getText();
	}

	private static String path(JsonStreamContext context) {
		if (context.inRoot()) {
			return "payload";
		}
		return path(context.getParent())
				+ ((context.inArray()) ? "[" + context.getCurrentIndex() + "]" : "." + context.getCurrentName());
	}

}
