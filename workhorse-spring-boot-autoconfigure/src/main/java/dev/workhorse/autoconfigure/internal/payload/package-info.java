/**
 * Writes and reads payloads with the application's JSON mapper.
 */
@NullMarked
package dev.workhorse.autoconfigure.internal.payload;

import org.jspecify.annotations.NullMarked;
