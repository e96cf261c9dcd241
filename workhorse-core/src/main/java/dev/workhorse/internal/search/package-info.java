/**
 * Searches jobs by scanning a bounded number of them per call, without a dedicated search
 * index.
 */
@NullMarked
package dev.workhorse.internal.search;

import org.jspecify.annotations.NullMarked;
