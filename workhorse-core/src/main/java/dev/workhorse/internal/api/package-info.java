/**
 * The inside of the API's own classes: the bounds that they check, and the options and
 * criteria that they collect. This is the only internal package that they may call.
 */
@NullMarked
package dev.workhorse.internal.api;

import org.jspecify.annotations.NullMarked;
