package dev.workhorse.internal.view;

/**
 * The number of dead letters of one queue and job type that were not dismissed, run again
 * or replaced by a newer job.
 *
 * @param queue the queue
 * @param type the job type
 * @param jobs the number of jobs, counted among the latest 10,000 dead letters
 */
public record DeadLetterCount(String queue, String type, long jobs) {

}
