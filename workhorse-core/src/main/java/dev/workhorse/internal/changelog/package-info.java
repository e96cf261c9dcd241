/**
 * Runs Workhorse's changelogs with Liquibase, isolated from the application's own use of
 * Liquibase.
 */
@NullMarked
package dev.workhorse.internal.changelog;

import org.jspecify.annotations.NullMarked;
