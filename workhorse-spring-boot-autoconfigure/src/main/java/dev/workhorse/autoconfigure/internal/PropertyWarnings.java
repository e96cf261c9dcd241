package dev.workhorse.autoconfigure.internal;

import java.util.List;

/**
 * Warnings about configuration properties that are ignored, or that may not mean what
 * their author intended.
 *
 * @param messages one message for each property
 */
public record PropertyWarnings(List<String> messages) {

}
