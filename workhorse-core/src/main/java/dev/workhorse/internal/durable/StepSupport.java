package dev.workhorse.internal.durable;

/**
 * The services for steps that are taken in a handler's transaction.
 *
 * @param warnings warns of checkpoints that a rollback repeats
 * @param effects stores effects at once
 * @param manual whether jobs run on the threads of callers
 */
public record StepSupport(StepWarnings warnings, EffectWriter effects, boolean manual) {
}
