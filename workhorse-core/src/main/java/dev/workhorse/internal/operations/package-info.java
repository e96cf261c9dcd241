/**
 * Implements {@code Jobs}, the API for operators. {@code PostgresJobs} delegates each
 * call to one of the subpackages {@code query}, {@code control}, {@code bulk} or
 * {@code recovery}.
 */
@NullMarked
package dev.workhorse.internal.operations;

import org.jspecify.annotations.NullMarked;
