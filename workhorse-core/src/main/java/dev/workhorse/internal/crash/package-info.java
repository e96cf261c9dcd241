/**
 * The hook through which Workhorse's test starter simulates crashes in jobs that a test
 * runs manually, on its own thread.
 */
@NullMarked
package dev.workhorse.internal.crash;

import org.jspecify.annotations.NullMarked;
