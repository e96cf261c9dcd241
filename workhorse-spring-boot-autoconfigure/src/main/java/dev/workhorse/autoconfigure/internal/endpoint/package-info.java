/**
 * Collects the routes of all subjects into the table of the endpoint.
 */
@NullMarked
package dev.workhorse.autoconfigure.internal.endpoint;

import org.jspecify.annotations.NullMarked;
