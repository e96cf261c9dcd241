/**
 * The {@code workhorse.*} properties and their checks.
 */
@NullMarked
package dev.workhorse.autoconfigure.internal.properties;

import org.jspecify.annotations.NullMarked;
