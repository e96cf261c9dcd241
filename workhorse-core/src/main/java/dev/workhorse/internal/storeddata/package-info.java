/**
 * Reads stored data that has another form than this node would write: the keys of earlier
 * releases, and the JSON of another Jackson version.
 */
@NullMarked
package dev.workhorse.internal.storeddata;

import org.jspecify.annotations.NullMarked;
