package dev.workhorse.test;

/**
 * Lets a fake of an external system add crash points to a {@link CrashTest}, which cannot
 * detect the calls to that system by itself.
 */
public final class CrashPoint {

	private CrashPoint() {
	}

	/**
	 * Declare a point at which a crash test can kill the calling handler. If the handler
	 * is killed here, or was killed earlier, this method throws an {@code Error}, which
	 * you must not catch. Outside a crash test, and on any other thread than the
	 * handler's, it does nothing.
	 * @param description where the handler is, such as {@code "before the charge"}
	 */
	public static void reach(String description) {
		CrashableHandlerCall call = CrashableHandlerCall.current();
		if (call != null) {
			call.reachCrashPoint(ReachedCrashPoint.Kind.NAMED, description);
		}
	}

}
