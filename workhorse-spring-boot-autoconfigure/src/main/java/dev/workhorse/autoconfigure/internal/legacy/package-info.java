/**
 * Heuristics about AOP advice and Jackson versions that existing applications rely on.
 * Restrict a heuristic where it gives a wrong result, but do not extend it to new cases.
 */
@NullMarked
package dev.workhorse.autoconfigure.internal.legacy;

import org.jspecify.annotations.NullMarked;
