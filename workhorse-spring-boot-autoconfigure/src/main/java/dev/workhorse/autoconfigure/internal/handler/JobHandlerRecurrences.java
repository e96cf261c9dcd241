package dev.workhorse.autoconfigure.internal.handler;

import java.lang.reflect.Method;
import java.time.ZoneId;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import dev.workhorse.InvalidRequestException;
import dev.workhorse.autoconfigure.internal.startup.StartupException;
import dev.workhorse.autoconfigure.internal.time.TimeText;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.api.Bounds;
import dev.workhorse.recurring.Recurrence;
import dev.workhorse.recurring.Recurring;

import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.StringUtils;

/**
 * Turns the {@link Recurring} annotations of a handler method into recurring jobs.
 */
final class JobHandlerRecurrences {

	private static final String DISABLED_SCHEDULE = "-";

	private final AnnotationValues annotationValues;

	JobHandlerRecurrences(AnnotationValues annotationValues) {
		this.annotationValues = annotationValues;
	}

	HandlerDefinition addRecurringJobsTo(HandlerDefinition definition, Method method, JobHandlerMethod handler) {
		HandlerDefinition recurring = definition;
		for (Recurring written : AnnotatedElementUtils.findMergedRepeatableAnnotations(method, Recurring.class)) {
			try {
				recurring = addRecurringJobTo(recurring, written, handler);
			}
			catch (InvalidRequestException ex) {
				throw AttributeSource.of(ex, written).explain(handler, ex);
			}
		}
		return recurring;
	}

	private HandlerDefinition addRecurringJobTo(HandlerDefinition definition, Recurring written,
			JobHandlerMethod handler) {
		Recurring annotation = this.annotationValues.resolve(written, Recurring.class);
		List<String> timetables = Stream.of(annotation.cron(), annotation.every(), annotation.fixedDelay())
			.filter(StringUtils::hasText)
			.map(String::strip)
			.toList();
		if (timetables.size() != 1) {
			throw AttributeSource.of(List.of("cron", "every", "fixedDelay"), written)
				.explain(handler + " needs exactly one of 'cron', 'every' and 'fixedDelay' in @Recurring",
						"set one of them, for example @Recurring(cron = \"0 0 6 * * *\")");
		}
		if (handler.requiresPayload()) {
			throw new StartupException(handler + " requires a payload, but @Recurring provides none",
					"leave the payload out, or annotate it with @Nullable", null);
		}
		if (timetables.get(0).equals(DISABLED_SCHEDULE)) {
			return definition;
		}
		String name = annotation.name().strip();
		return definition.recurring((name.isEmpty()) ? definition.type() : name, recurrence(annotation));
	}

	private Recurrence recurrence(Recurring annotation) {
		Recurrence recurrence = baseRecurrence(annotation).overlap(annotation.overlap()).catchUp(annotation.catchUp());
		if (StringUtils.hasText(annotation.zone())) {
			recurrence = recurrence.zone(annotation.zone().strip());
		}
		ZoneId zone = Objects.requireNonNullElseGet(recurrence.zone(), this.annotationValues::defaultZone);
		if (StringUtils.hasText(annotation.from())) {
			recurrence = recurrence.from(TimeText.parse("from", annotation.from(), zone));
		}
		if (StringUtils.hasText(annotation.until())) {
			recurrence = recurrence.until(TimeText.parse("until", annotation.until(), zone));
		}
		if (StringUtils.hasText(annotation.store())) {
			recurrence = recurrence.store(annotation.store().strip());
		}
		String queue = annotation.queue().strip();
		return (StringUtils.hasLength(queue)) ? recurrence.queue(queue) : recurrence;
	}

	private static Recurrence baseRecurrence(Recurring annotation) {
		if (StringUtils.hasText(annotation.cron())) {
			return Recurrence.cron(annotation.cron().strip());
		}
		return (StringUtils.hasText(annotation.every()))
				? Recurrence.every(Bounds.duration("every", annotation.every().strip()))
				: Recurrence.fixedDelay(Bounds.duration("fixedDelay", annotation.fixedDelay().strip()));
	}

}
