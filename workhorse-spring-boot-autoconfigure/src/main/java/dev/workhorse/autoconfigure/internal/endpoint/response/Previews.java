package dev.workhorse.autoconfigure.internal.endpoint.response;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import dev.workhorse.autoconfigure.internal.endpoint.route.Values;
import dev.workhorse.operations.SearchHit;
import org.jspecify.annotations.Nullable;

/**
 * Previews the payloads that the caller may see, so that rows can be told apart.
 */
public final class Previews {

	private static final int PREVIEW_VALUES = 4;

	private static final int PREVIEW_LENGTH = 48;

	private Previews() {
	}

	public static Map<String, String> of(SearchHit hit, Values values) {
		Map<String, String> preview = new LinkedHashMap<>();
		if (values.areShown()) {
			addToPreview(preview, "payload", values.json("payload", hit.payload()), hit.matchedBy());
		}
		return preview;
	}

	// Takes the first few values, and the one that matched.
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
		else if (value != null && (preview.size() < PREVIEW_VALUES || path.equals(matched))) {
			preview.put(path, shorten(value.toString()));
		}
	}

	private static String shorten(String text) {
		return (text.codePointCount(0, text.length()) > PREVIEW_LENGTH)
				? text.substring(0, text.offsetByCodePoints(0, PREVIEW_LENGTH)) + "…" : text;
	}

}
