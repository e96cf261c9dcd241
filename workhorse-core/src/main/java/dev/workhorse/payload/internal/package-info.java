/**
 * The rules that the codecs for Jackson 2 and 3 share, and their adapters for Jackson 2.
 * Not part of the API.
 */
@NullMarked
package dev.workhorse.payload.internal;

import org.jspecify.annotations.NullMarked;
