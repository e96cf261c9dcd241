/**
 * Job handlers and the context that they run in.
 */
@NullMarked
package dev.workhorse.handler;

import org.jspecify.annotations.NullMarked;
