/**
 * The content of the operator page, independent of the web stack.
 */
@NullMarked
package dev.workhorse.autoconfigure.internal.endpoint.page;

import org.jspecify.annotations.NullMarked;
