package dev.workhorse.autoconfigure.internal.endpoint.web;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

import org.springframework.util.LinkedMultiValueMap;
import org.springframework.util.MultiValueMap;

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
	static MultiValueMap<String, String> asParameters(Function<String, List<String>> headers) {
		MultiValueMap<String, String> parameters = new LinkedMultiValueMap<>();
		PARAMETER_BY_HEADER.forEach((header, parameter) -> headers.apply(header)
			.forEach((value) -> parameters.add(parameter, decode(value))));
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
