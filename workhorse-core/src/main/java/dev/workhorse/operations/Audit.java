package dev.workhorse.operations;

import dev.workhorse.InvalidRequestException;
import dev.workhorse.internal.api.Bounds;

/**
 * The actor and the reason of a change. Both are kept with the change, for example in the
 * {@linkplain Jobs#timeline timeline} of a job.
 *
 * @param by the actor, such as a user name, 1 to 256 UTF-8 bytes
 * @param reason the reason, 1 to 256 UTF-8 bytes
 */
public record Audit(String by, String reason) {

	/**
	 * Create an audit entry.
	 * @param by the actor
	 * @param reason the reason
	 * @throws InvalidRequestException if either is blank or too long
	 */
	public Audit {
		Bounds.name("by", by);
		Bounds.name("reason", reason);
	}

}
