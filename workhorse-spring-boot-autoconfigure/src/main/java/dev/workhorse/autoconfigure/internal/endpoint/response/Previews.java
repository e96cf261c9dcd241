package dev.workhorse.autoconfigure.internal.endpoint.response;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import dev.workhorse.autoconfigure.internal.endpoint.route.ValueMasker;
import dev.workhorse.operations.SearchHit;
import org.jspecify.annotations.Nullable;

/**
 * Builds short previews of the payloads and error messages that the caller may see, so
 * that the jobs in a list can be told apart.
 */
public final class Previews {

	private static final int MAX_VALUES_PER_PREVIEW = 4;

	private static final int MAX_VALUE_LENGTH = 48;

	private static final int MAX_ERROR_MESSAGE_LENGTH = 200;

	private Previews() {
	}

	public static Map<String, String> of(SearchHit hit, ValueMasker masker) {
		Map<String, String> preview = new LinkedHashMap<>();
		if (masker.showsValues()) {
			addToPreview(preview, "payload", masker.maskJson("payload", hit.payload()), hit.matchedBy());
		}
		return preview;
	}

	/**
	 * Return the beginning of the error's message. The whole message is masked first,
	 * because a sanitizer may not recognize a secret that is cut in two.
	 */
	public static @Nullable String errorMessage(SearchHit hit, ValueMasker masker) {
		Object message = (masker.showsValues()) ? masker.maskText("error.message", hit.errorMessage()) : null;
		return (message != null) ? shorten(message.toString(), MAX_ERROR_MESSAGE_LENGTH) : null;
	}

	// Adds the first few values of the payload, and the value that matched the search
	// text.
	private static void addToPreview(Map<String, String> preview, String path, @Nullable Object value,
			@Nullable String matched) {
		if (value instanceof Map<?, ?> map) {
			map.forEach((name, member) -> addToPreview(preview, path + "." + name, member, matched));
		}
		else if (value instanceof List<?> list) {
			for (int i = 0; i < list.size(); i++) {
				addToPreview(preview, path + "[" + i + "]", list.get(i), matched);
			}
		}
		else if (value != null && (preview.size() < MAX_VALUES_PER_PREVIEW || path.equals(matched))) {
			preview.put(path, shorten(value.toString(), MAX_VALUE_LENGTH));
		}
	}

	private static String shorten(String text, int max) {
		return (text.codePointCount(0, text.length()) > max) ? text.substring(0, text.offsetByCodePoints(0, max)) + "…"
				: text;
	}

}
