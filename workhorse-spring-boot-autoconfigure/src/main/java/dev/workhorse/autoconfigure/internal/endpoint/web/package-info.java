/**
 * Connects the endpoint and the operator page to Spring MVC, Jersey and WebFlux.
 */
@NullMarked
package dev.workhorse.autoconfigure.internal.endpoint.web;

import org.jspecify.annotations.NullMarked;
