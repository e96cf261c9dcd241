/**
 * Lets Jackson 3 read the stored JSON that Jackson 2 has written.
 */
@NullMarked
package dev.workhorse.autoconfigure.internal.storeddata;

import org.jspecify.annotations.NullMarked;
