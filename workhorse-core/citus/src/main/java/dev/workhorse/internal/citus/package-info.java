/**
 * Runs the statements of the core as functions on the shards of a distributed schema.
 */
@NullMarked
package dev.workhorse.internal.citus;

import org.jspecify.annotations.NullMarked;
