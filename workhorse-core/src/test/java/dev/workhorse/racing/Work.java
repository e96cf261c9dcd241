package dev.workhorse.racing;

/**
 * The payload of every job. It tells the handler what to do.
 *
 * @param number identifies the work within its round
 * @param millis how long a run takes
 * @param failures how many of its first runs fail
 * @param permanent whether they fail without another attempt
 */
public record Work(int number, int millis, int failures, boolean permanent) {

}
