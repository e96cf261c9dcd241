/**
 * The worker's connection pool and the application's transaction managers.
 * <p>
 * A HikariCP pool with {@code initialization-fail-timeout=-1} never connects again if its
 * very first connection breaks, unless its {@code transaction-isolation} is set.
 * Workhorse does not change the application's pool, so the application must set the
 * isolation itself.
 */
@NullMarked
package dev.workhorse.autoconfigure.internal.connection;

import org.jspecify.annotations.NullMarked;
