package dev.workhorse.internal.worker.pause;

/**
 * The part of a handler that a call runs.
 *
 * @param type the job type
 * @param waits how many sleeps and waits the job had behind it; all its children count as
 * one
 */
public record Phase(String type, int waits) {

}
