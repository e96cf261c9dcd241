/**
 * The route table, and the reader that checks every request against it.
 */
@NullMarked
package dev.workhorse.autoconfigure.internal.endpoint.route;

import org.jspecify.annotations.NullMarked;
