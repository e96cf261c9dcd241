package dev.workhorse.internal.operations.spans;

import java.time.Duration;
import java.util.Locale;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.workhorse.operations.JobSpan;
import dev.workhorse.operations.Jobs;

/**
 * Writes spans as in {@code running 1 failed 2s, backoff 1m…}, where the last is open.
 */
public final class SpanText {

	private SpanText() {
	}

	public static String of(Jobs jobs, UUID job) {
		return jobs.diagnose(job)
			.orElseThrow()
			.spans()
			.items()
			.stream()
			.map(SpanText::of)
			.collect(Collectors.joining(", "));
	}

	static String of(JobSpan span) {
		Duration length = Duration.between(span.from(), span.until());
		return Stream
			.of(span.kind(), span.name(), span.attempt(), span.ending(),
					(length.isZero()) ? null : length.toString().substring(2).toLowerCase(Locale.ROOT))
			.filter(Objects::nonNull)
			.map(String::valueOf)
			.collect(Collectors.joining(" ", "", (span.isOpen()) ? "…" : ""));
	}

}
