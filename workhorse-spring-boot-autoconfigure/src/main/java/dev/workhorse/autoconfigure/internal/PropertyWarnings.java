package dev.workhorse.autoconfigure.internal;

import java.util.List;

/**
 * Properties that were ignored or may have been misunderstood.
 *
 * @param messages one message for each property
 */
public record PropertyWarnings(List<String> messages) {

}
