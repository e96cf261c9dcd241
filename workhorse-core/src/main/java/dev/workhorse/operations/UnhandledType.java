package dev.workhorse.operations;

/**
 * Due jobs that no live node handles: none has a handler for their type and works on
 * their queue. They wait until one does.
 *
 * @param queue the queue
 * @param type the job type
 * @param jobs the number of jobs, among the first {@link Jobs#COUNT_LIMIT} due jobs
 */
public record UnhandledType(String queue, String type, long jobs) {

}
