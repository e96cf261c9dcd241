/**
 * Gives the starter the reports that only its page and its meters need.
 */
@NullMarked
package dev.workhorse.internal.operations.reports;

import org.jspecify.annotations.NullMarked;
