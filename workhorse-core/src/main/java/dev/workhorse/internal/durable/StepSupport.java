package dev.workhorse.internal.durable;

import dev.workhorse.internal.mode.RunMode;

/**
 * The helpers that checkpoints and effects need when their handler runs in a transaction.
 *
 * @param warnings warns of checkpoints that a rollback repeats
 * @param effects stores the results of {@code job.effect} outside the handler's
 * transaction
 * @param mode whether jobs are run by a worker or manually, as in tests
 */
public record StepSupport(StepWarnings warnings, EffectWriter effects, RunMode mode) {
}
