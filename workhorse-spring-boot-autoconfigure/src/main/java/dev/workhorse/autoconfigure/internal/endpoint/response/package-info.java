/**
 * Builds the parts of responses that several groups of routes share.
 */
@NullMarked
package dev.workhorse.autoconfigure.internal.endpoint.response;

import org.jspecify.annotations.NullMarked;
