package dev.workhorse.autoconfigure.actuate;

import java.util.UUID;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/**
 * The result of an action.
 *
 * @param action the action
 * @param outcome the outcome
 * @param by the recorded actor
 * @param jobId the retried job, the new job of a redrive, or the newer job because of
 * which the retry or redrive was refused
 * @param jobs how many jobs a retry or a bulk action affected
 */
public record ActionDescriptor(String action, String outcome, String by, @Nullable UUID jobId,
		@Nullable Long jobs) implements OperationResponseBody {

}
