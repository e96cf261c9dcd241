/**
 * Checks, canonicalizes and compares JSON, and converts queue limits to their stored
 * form.
 */
@NullMarked
package dev.workhorse.internal.json;

import org.jspecify.annotations.NullMarked;
