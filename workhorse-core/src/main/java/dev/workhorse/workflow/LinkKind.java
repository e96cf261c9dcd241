package dev.workhorse.workflow;

import dev.workhorse.internal.api.Labeled;

/**
 * How a job depends on a prerequisite.
 */
public enum LinkKind implements Labeled {

	/** The prerequisite must succeed. */
	AFTER,

	/** The prerequisite must end, in any state. */
	AFTER_END,

	/** The prerequisite is a member of the job's group, and must end in any state. */
	MEMBER

}
