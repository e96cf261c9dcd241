/**
 * Coordinates jobs with each other and with their callers.
 */
@NullMarked
package dev.workhorse.workflow;

import org.jspecify.annotations.NullMarked;
