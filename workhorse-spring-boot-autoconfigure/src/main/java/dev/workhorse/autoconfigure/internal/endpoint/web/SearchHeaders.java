package dev.workhorse.autoconfigure.internal.endpoint.web;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

/**
 * Reads the search criteria that the page sends as URL-encoded headers. They may be keys,
 * which must stay out of access logs.
 */
final class SearchHeaders {

	private static final Map<String, String> PARAMETER_BY_HEADER = Map.of("Workhorse-Search", "q",
			"Workhorse-Concurrency-Key", "concurrencyKey");

	private SearchHeaders() {
	}

	/**
	 * Return the query parameters that a request's headers stand for.
	 */
	static Map<String, String> asParameters(Function<String, @Nullable String> headers) {
		Map<String, String> parameters = new TreeMap<>();
		PARAMETER_BY_HEADER.forEach((header, parameter) -> {
			String value = headers.apply(header);
			if (value != null) {
				parameters.put(parameter, decode(value));
			}
		});
		return parameters;
	}

	private static String decode(String header) {
		try {
			return URLDecoder.decode(header, StandardCharsets.UTF_8);
		}
		catch (IllegalArgumentException ex) {
			// The header is not URL-encoded, so take its percent signs literally.
			return header;
		}
	}

}
