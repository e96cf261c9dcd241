package dev.workhorse.conductor;

import java.util.UUID;

import org.jspecify.annotations.Nullable;

/**
 * The result of an invoke.
 *
 * @param jobId the execution that represents the invoke, {@code null} for
 * {@link InvokeOutcome#THROTTLED} only
 * @param outcome the decision on the invoke
 */
public record InvokeResult(@Nullable UUID jobId, InvokeOutcome outcome) {

}
