package dev.workhorse.internal.operations.attention;

import dev.workhorse.operations.Issue;

/**
 * Details of an issue that are not part of the API. They may contain a concurrency key,
 * so {@link Issue#details} returns them only when it is asked for such a class.
 */
interface InternalDetails {

}
