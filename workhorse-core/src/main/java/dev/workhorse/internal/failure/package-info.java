/**
 * Declares which job types have a failure handler.
 */
@NullMarked
package dev.workhorse.internal.failure;

import org.jspecify.annotations.NullMarked;
