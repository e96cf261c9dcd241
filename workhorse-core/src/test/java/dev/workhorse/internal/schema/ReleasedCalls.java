package dev.workhorse.internal.schema;

import java.util.Set;

/**
 * The stored functions that the nodes of a release call.
 *
 * @param name the release
 * @param version its schema version
 * @param functions each as {@link StoredFunction#identity()}
 */
record ReleasedCalls(String name, int version, Set<String> functions) {

}
