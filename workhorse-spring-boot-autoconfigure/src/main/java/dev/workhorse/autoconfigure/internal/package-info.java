/**
 * Code that several auto-configurations share. Not for applications.
 */
@NullMarked
package dev.workhorse.autoconfigure.internal;

import org.jspecify.annotations.NullMarked;
