package dev.workhorse.internal.worker.pause;

/**
 * The part of a handler that a call runs. A strict breaker counts a success only in a
 * phase that has failed.
 *
 * @param type the job type
 * @param waits how many sleeps and waits the job had completed before the call; all its
 * children count as one wait
 */
public record Phase(String type, int waits) {

}
