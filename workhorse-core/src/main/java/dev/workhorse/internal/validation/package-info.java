/**
 * Collects the violations of payloads and answers, for the core and the starter alike.
 */
@NullMarked
package dev.workhorse.internal.validation;

import org.jspecify.annotations.NullMarked;
