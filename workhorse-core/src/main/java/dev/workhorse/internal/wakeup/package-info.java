/**
 * Tells workers that there is work, on this node by method calls and on other nodes by
 * {@code NOTIFY}. Start at {@code WakeUps}.
 */
@NullMarked
package dev.workhorse.internal.wakeup;

import org.jspecify.annotations.NullMarked;
