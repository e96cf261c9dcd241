package dev.workhorse.autoconfigure.internal.handler;

import java.lang.reflect.Method;

import dev.workhorse.autoconfigure.internal.startup.StartupException;
import dev.workhorse.handler.EventMetadata;
import dev.workhorse.handler.JobFailure;
import dev.workhorse.handler.JobFailureHandler;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.recurring.Occurrence;
import dev.workhorse.recurring.Recurring;

import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.MergedAnnotations;

/**
 * Validates {@link JobFailureHandler} methods at startup, and checks that no other
 * handler takes a {@link JobFailure} parameter.
 */
final class FailureHandlerMethods {

	private FailureHandlerMethods() {
	}

	static void checkDeclaration(Method method, JobHandlerMethod handler) {
		if (!handler.isFailureHandler()) {
			rejectIf(handler.takes(JobFailure.class), handler + " takes a JobFailure, but is not a failure handler",
					"annotate it with @JobFailureHandler instead, or remove the parameter");
			return;
		}
		rejectIf(handler.takesBatch() || handler.takes(EventMetadata.class) || handler.takes(Occurrence.class),
				handler + " takes job items, EventMetadata or an Occurrence, which a failure job does not have",
				"take only the payload of one job, a JobFailure and a JobContext");
		rejectIf(
				MergedAnnotations.from(method).stream(JobHandler.class).count() > 1
						|| !AnnotatedElementUtils.findMergedRepeatableAnnotations(method, Recurring.class).isEmpty(),
				handler + " is also annotated as a handler, listener or recurring job",
				"give the failure handler a method of its own");
	}

	private static void rejectIf(boolean condition, String description, String action) {
		if (condition) {
			throw new StartupException(description, action, null);
		}
	}

}
