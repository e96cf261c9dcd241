/**
 * Experimental support for job stores in schemas that Citus distributes.
 */
@NullMarked
package dev.workhorse.citus;

import org.jspecify.annotations.NullMarked;
