package dev.workhorse.autoconfigure.actuate;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.stream.Stream;

import dev.workhorse.operations.JobFilter;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.Jobs;
import dev.workhorse.operations.SearchHit;
import dev.workhorse.operations.SearchStep;
import org.jspecify.annotations.Nullable;

/**
 * Searches jobs. Users can search exactly the payload values that they can see.
 */
final class SearchRoute {

	/** Carries the URL-encoded {@code q}, which may be a key, past access logs. */
	static final String TEXT_HEADER = "Workhorse-Search";

	private static final int DEFAULT_SIZE = 100;

	private static final int PREVIEW_VALUES = 4;

	private static final int PREVIEW_LENGTH = 48;

	private final Jobs jobs;

	private final Values values;

	SearchRoute(Jobs jobs, Values values) {
		this.jobs = jobs;
		this.values = values;
	}

	static String decode(String header) {
		try {
			return URLDecoder.decode(header, StandardCharsets.UTF_8);
		}
		catch (IllegalArgumentException ex) {
			// a percent sign that was meant literally
			return header;
		}
	}

	JobSearch criteria(RouteRequest request) {
		String state = request.text("state");
		JobSearch search = JobSearch.of(new JobFilter(request.text("queue"), request.text("type"),
				(state != null) ? WorkhorseEndpoint.Listing.stateOf(state) : null, request.text("tag"),
				request.optional("from", Instant.class), request.optional("until", Instant.class)));
		search = with(search, request.text("q"), JobSearch::matching);
		search = with(search, request.text("errorType"), JobSearch::withError);
		search = with(search, request.optional("parent", UUID.class), JobSearch::childrenOf);
		UUID[] ids = request.optional("ids", UUID[].class);
		if (ids != null) {
			search = search.among(Stream.of(ids).filter(Objects::nonNull).toList());
		}
		String retrying = request.text("retrying");
		if (retrying != null) {
			if (!retrying.equals("true")) {
				throw Refusal.of("retrying", "must be true or left out");
			}
			search = search.retrying();
		}
		return (this.values.areShown()) ? search.inPayloads(this.values::isUnmasked) : search;
	}

	private static <T> JobSearch with(JobSearch search, @Nullable T value,
			BiFunction<JobSearch, T, JobSearch> criterion) {
		return (value != null) ? criterion.apply(search, value) : search;
	}

	Extended step(RouteRequest request) {
		JobSearch search = criteria(request);
		String after = request.text("after");
		int size = Objects.requireNonNullElse(request.optional("size", Integer.class), DEFAULT_SIZE);
		request.refuseOthers();
		SearchStep step = this.jobs.search(search, after, size);
		return new Extended(new PageDescriptor<>(step.hits().stream().map(this::describe).toList(), step.next()))
			.with("scanned", step.scanned())
			.with("payloadsSearched", this.values.areShown());
	}

	private Extended describe(SearchHit hit) {
		Map<String, String> preview = new LinkedHashMap<>();
		if (this.values.areShown()) {
			addToPreview(preview, "payload", this.values.json("payload", hit.payload()), hit.matchedBy());
		}
		return new Extended(JobSummaryDescriptor.of(hit)).with("matchedBy", hit.matchedBy())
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
