/**
 * The hook through which the test starter crashes the jobs of a manual node.
 */
@NullMarked
package dev.workhorse.internal.crash;

import org.jspecify.annotations.NullMarked;
