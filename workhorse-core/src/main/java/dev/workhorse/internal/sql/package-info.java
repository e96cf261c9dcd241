/**
 * SQL statements as resources, and their parameters and results.
 */
@NullMarked
package dev.workhorse.internal.sql;

import org.jspecify.annotations.NullMarked;
