/**
 * Stores recurring jobs, which handlers declare or applications create at run time, and
 * creates a job for each occurrence. Whichever node first locks a due recurring job
 * advances it to its next planned time.
 */
@NullMarked
package dev.workhorse.internal.recurring;

import org.jspecify.annotations.NullMarked;
