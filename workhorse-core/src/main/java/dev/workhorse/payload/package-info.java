/**
 * Converts payloads and results to and from JSON.
 */
@NullMarked
package dev.workhorse.payload;

import org.jspecify.annotations.NullMarked;
