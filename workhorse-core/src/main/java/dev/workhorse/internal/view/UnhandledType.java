package dev.workhorse.internal.view;

/**
 * Due jobs that no live node handles: no node both has a handler for their type and
 * processes their queue. The jobs wait until such a node starts.
 *
 * @param queue the queue
 * @param type the job type
 * @param jobs the number of jobs, among the first {@link OperatorJobs#COUNT_LIMIT} due
 * jobs
 */
public record UnhandledType(String queue, String type, long jobs) {

}
