/**
 * Actions of an operator on one live job, group, queue, key or subscription, such as
 * cancel, pause and release.
 */
@NullMarked
package dev.workhorse.internal.operations.control;

import org.jspecify.annotations.NullMarked;
