package dev.workhorse.internal.view;

import java.time.Instant;
import java.util.UUID;

import org.jspecify.annotations.Nullable;

/**
 * Dead letters of one type that failed with the same class of exception, and have neither
 * been run again nor replaced by a newer job.
 *
 * @param type the job type
 * @param errorType the class of the last exception
 * @param jobs how many there are, counted among the latest 10,000 dead letters
 * @param firstAt when the first of them failed
 * @param latestAt when the latest of them failed
 * @param latestJob the latest of them
 * @param errorMessage the message of its exception, possibly truncated
 */
public record DeadLetterGroup(String type, @Nullable String errorType, long jobs, Instant firstAt, Instant latestAt,
		UUID latestJob, @Nullable String errorMessage) {

}
