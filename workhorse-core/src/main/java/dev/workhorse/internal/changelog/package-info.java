/**
 * Runs changelogs with Liquibase, isolated from the application's use of it.
 */
@NullMarked
package dev.workhorse.internal.changelog;

import org.jspecify.annotations.NullMarked;
