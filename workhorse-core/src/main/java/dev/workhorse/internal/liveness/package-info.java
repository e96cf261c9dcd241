/**
 * Notices servers and nodes that have vanished without closing their connections.
 */
@NullMarked
package dev.workhorse.internal.liveness;

import org.jspecify.annotations.NullMarked;
