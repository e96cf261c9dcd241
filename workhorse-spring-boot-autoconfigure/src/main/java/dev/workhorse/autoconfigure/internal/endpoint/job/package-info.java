/**
 * Routes for jobs, their keys, search and bulk actions.
 */
@NullMarked
package dev.workhorse.autoconfigure.internal.endpoint.job;

import org.jspecify.annotations.NullMarked;
