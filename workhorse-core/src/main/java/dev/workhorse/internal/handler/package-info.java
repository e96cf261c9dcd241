/**
 * The rules for a handler's transaction, whether Workhorse begins it or Spring's
 * {@code @Transactional}. Spring Boot's auto-configuration uses this package.
 */
@NullMarked
package dev.workhorse.internal.handler;

import org.jspecify.annotations.NullMarked;
