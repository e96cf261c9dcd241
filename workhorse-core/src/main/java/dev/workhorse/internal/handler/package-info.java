/**
 * The rules for a handler's transaction, whether Workhorse begins it or Spring's
 * {@code @Transactional}. The starter uses this package, and no other internal one.
 */
@NullMarked
package dev.workhorse.internal.handler;

import org.jspecify.annotations.NullMarked;
