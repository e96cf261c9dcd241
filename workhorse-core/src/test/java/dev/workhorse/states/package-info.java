/**
 * One table of the ways in which a job can wait or end, against everything that reads or
 * acts on jobs. {@code Situation} has the rows, and each test class has a column.
 * <p>
 * To add a state, add a {@code Situation}. Each column is a {@code switch} without a
 * default, so the tests compile only once you have decided every cell. To add a reader or
 * an action, add such a column.
 */
package dev.workhorse.states;
