package dev.workhorse.benchmarks;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

import tools.jackson.databind.JsonNode;

/**
 * Counts the jobs of an action and applies it, with the requests of the page's
 * {@code bulk.js}.
 */
final class BulkDialog {

	private final PageClient page;

	private Duration longestRequest = Duration.ZERO;

	BulkDialog(PageClient page) {
		this.page = page;
	}

	/**
	 * Count to the end, and return the last answer.
	 */
	JsonNode count(String path, Map<String, String> request) {
		Map<String, String> body = new HashMap<>(request);
		String from = "start";
		JsonNode answer;
		do {
			body.put("page.countFrom", from);
			answer = post(path, body);
			from = answer.path("page").path("countFrom").asString("");
		}
		while (!from.isEmpty());
		return answer;
	}

	/**
	 * Apply a counted action to the end, and return the last answer.
	 */
	JsonNode apply(JsonNode count) {
		JsonNode progress = count;
		while (!progress.required("done").asBoolean()) {
			progress = proceed(progress);
		}
		post(pathOf(progress), Map.of("action", "discard"));
		return progress;
	}

	private JsonNode proceed(JsonNode progress) {
		return post(pathOf(progress), Map.of("action", "proceed", "by", "benchmark", "reason", "The incident is over"));
	}

	private static String pathOf(JsonNode progress) {
		return "bulk-actions/" + progress.required("id").asString();
	}

	private JsonNode post(String path, Map<String, String> body) {
		long start = System.nanoTime();
		JsonNode answer = this.page.post(path, body);
		Duration time = Duration.ofNanos(System.nanoTime() - start);
		if (time.compareTo(this.longestRequest) > 0) {
			this.longestRequest = time;
		}
		return answer;
	}

	Duration longestRequest() {
		return this.longestRequest;
	}

}
