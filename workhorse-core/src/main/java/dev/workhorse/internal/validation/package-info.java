/**
 * Collects the validation errors of job and signal payloads. Both the core and the
 * starter use this package.
 */
@NullMarked
package dev.workhorse.internal.validation;

import org.jspecify.annotations.NullMarked;
