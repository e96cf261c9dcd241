/**
 * The go-live check, with one class for each step that a node can verify.
 */
@NullMarked
package dev.workhorse.autoconfigure.internal.golive;

import org.jspecify.annotations.NullMarked;
