/**
 * The worker's connection pool and the application's transaction managers.
 */
@NullMarked
package dev.workhorse.autoconfigure.internal.connection;

import org.jspecify.annotations.NullMarked;
