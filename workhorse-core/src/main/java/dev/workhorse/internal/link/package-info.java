/**
 * Links, by which a dependent job or the callback of a group waits for other jobs.
 */
@NullMarked
package dev.workhorse.internal.link;

import org.jspecify.annotations.NullMarked;
