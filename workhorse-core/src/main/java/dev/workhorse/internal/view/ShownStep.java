package dev.workhorse.internal.view;

import dev.workhorse.operations.JobStep;
import org.jspecify.annotations.Nullable;

/**
 * A step, with the exception that its work threw if it is a stored failure.
 *
 * @param step the step
 * @param errorType the class of the exception
 * @param errorMessage its message, cut at 2,000 characters
 */
public record ShownStep(JobStep step, @Nullable String errorType, @Nullable String errorMessage) {

}
