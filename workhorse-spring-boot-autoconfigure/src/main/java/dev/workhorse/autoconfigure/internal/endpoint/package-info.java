/**
 * Collects all routes into the route table of the actuator endpoint.
 */
@NullMarked
package dev.workhorse.autoconfigure.internal.endpoint;

import org.jspecify.annotations.NullMarked;
