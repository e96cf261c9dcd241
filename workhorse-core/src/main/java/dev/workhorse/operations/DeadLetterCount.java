package dev.workhorse.operations;

/**
 * How many dead letters of a job type are left: neither dismissed, run again nor replaced
 * by a newer job.
 *
 * @param queue the queue
 * @param type the job type
 * @param jobs the number of jobs, of the latest 10,000 dead letters
 */
public record DeadLetterCount(String queue, String type, long jobs) {

}
