package dev.workhorse.conductor;

import java.util.UUID;

import org.jspecify.annotations.Nullable;

/**
 * The result of requesting a job through {@link Conductor}.
 *
 * @param jobId the new or existing job for the request, {@code null} for
 * {@link InvokeOutcome#THROTTLED} only
 * @param outcome what happened to the request, such as whether it created or updated a
 * job
 */
public record InvokeResult(@Nullable UUID jobId, InvokeOutcome outcome) {

}
