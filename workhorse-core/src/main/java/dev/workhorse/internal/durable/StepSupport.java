package dev.workhorse.internal.durable;

import dev.workhorse.internal.mode.RunMode;

/**
 * The services for steps that are taken in a handler's transaction.
 *
 * @param warnings warns of checkpoints that a rollback repeats
 * @param effects stores effects at once
 * @param mode how the node runs jobs
 */
public record StepSupport(StepWarnings warnings, EffectWriter effects, RunMode mode) {
}
