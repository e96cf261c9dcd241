/**
 * Reads what the nodes report about their work with each heartbeat, for the page.
 */
@NullMarked
package dev.workhorse.internal.operations.workload;

import org.jspecify.annotations.NullMarked;
