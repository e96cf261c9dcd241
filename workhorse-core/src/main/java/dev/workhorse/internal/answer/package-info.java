/**
 * Describes the type of an awaited signal, and checks the answers that people type.
 * <p>
 * The schema has no copy of the rules of the codec or the {@code Validator}, which only
 * the handler runs. The page checks only required fields and JSON syntax.
 */
@NullMarked
package dev.workhorse.internal.answer;

import org.jspecify.annotations.NullMarked;
