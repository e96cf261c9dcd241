/**
 * Counts requests, attempts and queue waits per minute, across all nodes.
 */
@NullMarked
package dev.workhorse.internal.activity;

import org.jspecify.annotations.NullMarked;
