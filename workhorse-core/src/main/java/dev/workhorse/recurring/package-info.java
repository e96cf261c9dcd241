/**
 * Recurring jobs, declared by an annotation or created at run time.
 */
@NullMarked
package dev.workhorse.recurring;

import org.jspecify.annotations.NullMarked;
