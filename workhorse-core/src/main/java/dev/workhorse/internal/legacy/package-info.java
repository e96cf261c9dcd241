/**
 * Code that exists only for earlier releases: for the keys that they stored, and for
 * their nodes during a rolling upgrade.
 */
@NullMarked
package dev.workhorse.internal.legacy;

import org.jspecify.annotations.NullMarked;
