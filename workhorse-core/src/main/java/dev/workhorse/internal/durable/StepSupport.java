package dev.workhorse.internal.durable;

import org.jspecify.annotations.Nullable;

/**
 * The services for steps that are taken in a handler's transaction.
 *
 * @param warnings warns of checkpoints that a rollback repeats
 * @param effects stores effects at once; {@code null} for manual runs, whose connections
 * may all be views of a test's transaction
 */
public record StepSupport(StepWarnings warnings, @Nullable EffectWriter effects) {

	boolean isManual() {
		return this.effects == null;
	}

}
