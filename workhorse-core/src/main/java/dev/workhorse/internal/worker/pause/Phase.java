package dev.workhorse.internal.worker.pause;

/**
 * How far a job's handler has got: the job type, and how many sleeps and waits it has
 * completed. A circuit breaker in strict mode counts a success only if a job has failed
 * in the same phase.
 *
 * @param type the job type
 * @param waits how many sleeps and waits the job had completed before the call; all its
 * children count as one wait
 */
public record Phase(String type, int waits) {

}
