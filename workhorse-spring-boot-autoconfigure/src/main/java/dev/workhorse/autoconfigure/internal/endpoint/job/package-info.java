/**
 * The endpoint's routes for jobs, keys, searches and bulk actions.
 */
@NullMarked
package dev.workhorse.autoconfigure.internal.endpoint.job;

import org.jspecify.annotations.NullMarked;
