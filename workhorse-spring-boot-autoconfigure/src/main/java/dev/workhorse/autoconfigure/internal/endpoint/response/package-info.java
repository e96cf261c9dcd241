/**
 * Builds the responses that several subjects share.
 */
@NullMarked
package dev.workhorse.autoconfigure.internal.endpoint.response;

import org.jspecify.annotations.NullMarked;
