package dev.workhorse.autoconfigure.actuate;

import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

import dev.workhorse.operations.Audit;
import dev.workhorse.operations.Jobs;
import dev.workhorse.operations.QueueLimits;
import dev.workhorse.operations.QueueTuning;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/**
 * Shows, overrides and resets the limits of a queue, under the names of their properties.
 */
final class LimitRoutes {

	private final Jobs jobs;

	LimitRoutes(Jobs jobs) {
		this.jobs = jobs;
	}

	OperationResponseBody overridden(RouteRequest request) {
		request.refuseOthers();
		return new Overridden(this.jobs.overriddenQueues());
	}

	OperationResponseBody show(RouteRequest request) {
		QueueTuning tuning = this.jobs.limits(request.required("name", String.class));
		List<Change> changes = tuning.changes()
			.stream()
			.map((change) -> new Change(change.at(), change.audit().by(), change.audit().reason(),
					describe(change.limits())))
			.toList();
		return new Tuning(describe(tuning.configured()), describe(tuning.override()), describe(tuning.effective()),
				tuning.isOrdered(), changes);
	}

	OperationResponseBody act(RouteRequest request) {
		String queue = request.required("name", String.class);
		String action = request.required("action", String.class);
		QueueLimits limits = switch (action) {
			case "override" -> limits(request);
			case "reset" -> QueueLimits.none();
			default -> throw Refusal.of("action", "must be override or reset");
		};
		Audit audit = request.audit();
		request.refuseOthers();
		Optional<String> warning = new QueueNames(() -> this.jobs).check(queue);
		String outcome = (limits.equals(QueueLimits.none())) ? "reset" : "overridden";
		boolean changed = this.jobs.overrideLimits(queue, limits, audit);
		return new Extended(new ActionDescriptor(action, (changed) ? outcome : "nothing-to-do", audit.by(), null, null))
			.with("warnings", warning.map(List::of).orElse(null));
	}

	private static QueueLimits limits(RouteRequest request) {
		QueueLimits none = QueueLimits.none();
		return count(request, "concurrency", none::withConcurrency)
			.orElse(count(request, "totalConcurrency", none::withTotalConcurrency))
			.orElse(count(request, "concurrencyPerKey", none::withConcurrencyPerKey))
			.orElse(rate(request, "rateLimit", "ratePeriod", none::withRate))
			.orElse(rate(request, "rateLimitPerKey", "ratePeriodPerKey", none::withRatePerKey));
	}

	private static QueueLimits count(RouteRequest request, String name, Function<Integer, QueueLimits> limit) {
		Integer jobs = request.optional(name, Integer.class);
		return (jobs != null) ? limit.apply(jobs) : QueueLimits.none();
	}

	private static QueueLimits rate(RouteRequest request, String starts, String period,
			BiFunction<Integer, Duration, QueueLimits> limit) {
		String span = request.text(period);
		if (request.text(starts) == null && span == null) {
			return QueueLimits.none();
		}
		if (span != null && span.chars().allMatch(Character::isDigit)) {
			throw Refusal.of(period, "needs a unit, as in 30s or 1m");
		}
		return limit.apply(request.required(starts, Integer.class), request.required(period, Duration.class));
	}

	private static Map<String, @Nullable Object> describe(QueueLimits limits) {
		Map<String, @Nullable Object> json = new LinkedHashMap<>();
		json.put("concurrency", limits.concurrency());
		json.put("totalConcurrency", limits.totalConcurrency());
		json.put("concurrencyPerKey", limits.concurrencyPerKey());
		putRate(json, "rateLimit", "ratePeriod", limits.rate());
		putRate(json, "rateLimitPerKey", "ratePeriodPerKey", limits.ratePerKey());
		json.values().removeIf(Objects::isNull);
		return json;
	}

	private static void putRate(Map<String, @Nullable Object> json, String starts, String period,
			QueueLimits.@Nullable Rate rate) {
		if (rate != null) {
			json.put(starts, rate.starts());
			json.put(period, rate.period().toString());
		}
	}

	private record Overridden(List<String> overridden) implements OperationResponseBody {
	}

	private record Tuning(Map<String, ?> configured, Map<String, ?> override, Map<String, ?> effective, boolean ordered,
			List<Change> changes) implements OperationResponseBody {
	}

	private record Change(Instant at, String by, String reason, Map<String, ?> limits) {
	}

}
