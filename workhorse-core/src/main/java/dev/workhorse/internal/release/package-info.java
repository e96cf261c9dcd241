/**
 * The version of this build.
 */
@NullMarked
package dev.workhorse.internal.release;

import org.jspecify.annotations.NullMarked;
