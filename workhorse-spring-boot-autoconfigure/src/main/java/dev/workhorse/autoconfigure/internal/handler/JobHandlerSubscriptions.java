package dev.workhorse.autoconfigure.internal.handler;

import java.util.Arrays;

import dev.workhorse.autoconfigure.internal.startup.StartupException;
import dev.workhorse.handler.EventMetadata;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.handler.Subscription;

import org.springframework.util.StringUtils;

/**
 * Builds the event subscriptions of a handler method from its {@link JobHandler}
 * annotation.
 */
final class JobHandlerSubscriptions {

	private JobHandlerSubscriptions() {
	}

	static Subscription[] of(JobHandler annotation, JobHandlerMethod handler, String typeQueue) {
		if (annotation.event().length == 0) {
			rejectIf(annotation.filter().length > 0, handler, "has a filter");
			rejectIf(annotation.payloadFields().length > 0, handler, "names payload fields");
			rejectIf(StringUtils.hasLength(annotation.eventQueue()), handler, "has an event queue");
			rejectIf(handler.takes(EventMetadata.class), handler, "takes EventMetadata");
		}
		return Arrays.stream(annotation.event())
			.map((event) -> subscription(event, annotation, typeQueue))
			.toArray(Subscription[]::new);
	}

	private static void rejectIf(boolean condition, JobHandlerMethod handler, String what) {
		if (condition) {
			throw new StartupException("%s %s but subscribes to no event".formatted(handler, what),
					"name the event in the annotation", null);
		}
	}

	private static Subscription subscription(String event, JobHandler annotation, String typeQueue) {
		Subscription subscription = Subscription.to(event)
			.payloadFields(annotation.payloadFields())
			.queue((StringUtils.hasLength(annotation.eventQueue())) ? annotation.eventQueue() : typeQueue);
		for (String condition : annotation.filter()) {
			subscription = subscription.where(condition);
		}
		return subscription;
	}

}
