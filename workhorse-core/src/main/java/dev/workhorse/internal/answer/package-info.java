/**
 * Describes the type of an awaited signal as JSON Schema, and checks the payloads that
 * people type for it, which this package calls answers.
 * <p>
 * The schema does not include the rules of the codec or the {@code Validator}; only the
 * handler runs those. The form on the operator's web page checks only required fields and
 * JSON syntax.
 */
@NullMarked
package dev.workhorse.internal.answer;

import org.jspecify.annotations.NullMarked;
