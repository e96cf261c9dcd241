package dev.workhorse.autoconfigure.internal.handler;

import java.lang.reflect.Method;

import dev.workhorse.Bounds;
import dev.workhorse.autoconfigure.internal.startup.StartupException;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.recurring.Recurrence;
import dev.workhorse.recurring.Recurring;

import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.StringUtils;

/**
 * When the jobs of a handler method recur.
 */
final class JobHandlerRecurrences {

	private static final String OFF = "-";

	private final AnnotationValues values;

	JobHandlerRecurrences(AnnotationValues values) {
		this.values = values;
	}

	HandlerDefinition addTo(HandlerDefinition definition, Method method, JobHandlerMethod handler) {
		HandlerDefinition recurring = definition;
		for (Recurring written : AnnotatedElementUtils.findMergedRepeatableAnnotations(method, Recurring.class)) {
			Recurring annotation = this.values.resolve(written, Recurring.class);
			String cron = annotation.cron().strip();
			String every = annotation.every().strip();
			if (cron.isEmpty() == every.isEmpty()) {
				throw new StartupException(handler + " needs exactly one of 'cron' and 'every' in @Recurring",
						"set one of them, for example @Recurring(cron = \"0 0 6 * * *\")", null);
			}
			if (handler.requiresPayload()) {
				throw new StartupException(handler + " requires a payload, but @Recurring provides none",
						"leave the payload out, or annotate it with @Nullable", null);
			}
			if (!cron.equals(OFF) && !every.equals(OFF)) {
				String name = annotation.name().strip();
				recurring = recurring.recurring((name.isEmpty()) ? definition.type() : name,
						recurrence(annotation, cron, every));
			}
		}
		return recurring;
	}

	private Recurrence recurrence(Recurring annotation, String cron, String every) {
		Recurrence recurrence = ((cron.isEmpty()) ? Recurrence.every(Bounds.duration("every", every))
				: Recurrence.cron(cron))
			.overlap(annotation.overlap())
			.catchUp(annotation.catchUp());
		String zone = annotation.zone().strip();
		if (StringUtils.hasLength(zone)) {
			recurrence = recurrence.zone(zone);
		}
		if (StringUtils.hasText(annotation.store())) {
			recurrence = recurrence.store(annotation.store().strip());
		}
		String queue = annotation.queue().strip();
		return (StringUtils.hasLength(queue)) ? recurrence.queue(queue) : recurrence;
	}

}
