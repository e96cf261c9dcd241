/**
 * Gives the starter what the API of a {@code Workhorse} does not offer, such as the
 * reports for its page and its meters.
 */
@NullMarked
package dev.workhorse.internal.operations.reports;

import org.jspecify.annotations.NullMarked;
