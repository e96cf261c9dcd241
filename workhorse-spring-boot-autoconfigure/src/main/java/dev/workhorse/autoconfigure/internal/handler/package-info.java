/**
 * Finds the handler methods of beans and calls them.
 */
@NullMarked
package dev.workhorse.autoconfigure.internal.handler;

import org.jspecify.annotations.NullMarked;
