package dev.workhorse.runtime;

import java.util.UUID;

import org.jspecify.annotations.Nullable;

/**
 * One run of a job's handler.
 *
 * @param jobId the job
 * @param error the error that the handler failed with, {@code null} if it returned or
 * suspended its job to wait, for example for a signal or a time
 */
public record JobRun(UUID jobId, @Nullable Throwable error) {

}
