/**
 * Describes the type of an awaited signal, and checks the answers that people type.
 */
@NullMarked
package dev.workhorse.internal.answer;

import org.jspecify.annotations.NullMarked;
