package dev.workhorse.autoconfigure.internal.endpoint.job;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import dev.workhorse.autoconfigure.actuate.PageDescriptor;
import dev.workhorse.autoconfigure.internal.endpoint.response.Holds;
import dev.workhorse.autoconfigure.internal.endpoint.route.Extended;
import dev.workhorse.autoconfigure.internal.endpoint.route.Parameters;
import dev.workhorse.autoconfigure.internal.endpoint.route.Route;
import dev.workhorse.autoconfigure.internal.endpoint.route.RouteRequest;
import dev.workhorse.autoconfigure.internal.endpoint.route.Values;
import dev.workhorse.operations.Jobs;
import dev.workhorse.operations.SearchHit;
import dev.workhorse.operations.SearchStep;
import org.jspecify.annotations.Nullable;

/**
 * Searches jobs, and previews the payloads that the caller may see.
 */
public final class SearchRoutes {

	private static final int PREVIEW_VALUES = 4;

	private static final int PREVIEW_LENGTH = 48;

	private final Jobs jobs;

	public SearchRoutes(Jobs jobs) {
		this.jobs = jobs;
	}

	public List<Route> routes() {
		return List.of(Route.get("search")
			.reading(JobCriteria.SEARCH)
			.reading(Parameters.AFTER, Parameters.SIZE)
			.httpOnly()
			.to(this::step));
	}

	private Extended step(RouteRequest request) {
		SearchStep step = this.jobs.search(JobCriteria.search(request), request.after(), request.size());
		Holds holds = Holds.find(this.jobs, step.hits().stream().map(SearchHit::id).toList(), request.values());
		List<Extended> hits = step.hits()
			.stream()
			.map((hit) -> describe(hit, request.values()).with("holds", holds.of(hit.id())))
			.toList();
		return new Extended(new PageDescriptor<>(hits, step.next())).with("scanned", step.scanned())
			.with("payloadsSearched", request.values().areShown());
	}

	private static Extended describe(SearchHit hit, Values values) {
		Map<String, String> preview = new LinkedHashMap<>();
		if (values.areShown()) {
			addToPreview(preview, "payload", values.json("payload", hit.payload()), hit.matchedBy());
		}
		return new Extended(JobDescriptors.summary(hit)).with("matchedBy", hit.matchedBy())
			.with("originId", hit.originId())
			.with("name", hit.name())
			.with("errorType", hit.errorType())
			.with("dismissed", hit.isDismissed())
			.with("preview", preview);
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
