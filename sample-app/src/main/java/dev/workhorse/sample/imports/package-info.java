/**
 * Imports a file as a group: one job for each line, and one callback.
 */
@NullMarked
package dev.workhorse.sample.imports;

import org.jspecify.annotations.NullMarked;
