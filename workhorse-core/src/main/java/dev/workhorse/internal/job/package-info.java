/**
 * Builds and validates job definitions from callers' arguments, and converts them to and
 * from their stored form.
 */
@NullMarked
package dev.workhorse.internal.job;

import org.jspecify.annotations.NullMarked;
