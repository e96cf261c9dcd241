/**
 * Accepts requests for jobs: validates them, decides them by their keys, stores the jobs,
 * and notifies workers after the commit.
 */
@NullMarked
package dev.workhorse.internal.accept;

import org.jspecify.annotations.NullMarked;
