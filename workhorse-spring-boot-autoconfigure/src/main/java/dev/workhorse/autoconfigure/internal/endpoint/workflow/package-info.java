/**
 * The endpoint's routes for workflows, links between jobs, signals and recurring jobs.
 */
@NullMarked
package dev.workhorse.autoconfigure.internal.endpoint.workflow;

import org.jspecify.annotations.NullMarked;
