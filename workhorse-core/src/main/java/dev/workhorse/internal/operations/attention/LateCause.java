package dev.workhorse.internal.operations.attention;

/**
 * Why the jobs of a late queue have come to a halt. A queue that is only slow has none.
 */
public enum LateCause implements InternalDetails {

	/** They wait for handlers that do not return. */
	HANGING_HANDLERS,

	/** They wait for the first job of their ordered key, which cannot run. */
	BLOCKED_KEY,

	/** No node starts them. */
	NOT_CLAIMED

}
