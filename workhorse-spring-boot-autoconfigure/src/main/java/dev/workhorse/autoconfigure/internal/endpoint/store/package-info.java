/**
 * Routes for a job store as a whole and for its nodes.
 */
@NullMarked
package dev.workhorse.autoconfigure.internal.endpoint.store;

import org.jspecify.annotations.NullMarked;
