package dev.workhorse.test;

/**
 * Lets the fake of another system add points to a {@link CrashTest}, which cannot see the
 * calls to that system by itself.
 */
public final class CrashPoint {

	private CrashPoint() {
	}

	/**
	 * Pass a point at which the calling handler can die. If it does, or already has, this
	 * throws an {@code Error}, which you must not catch. Outside a crash test, and on any
	 * other thread than the handler's, it does nothing.
	 * @param description where the handler is, such as {@code "before the charge"}
	 */
	public static void reach(String description) {
		WatchedCall call = WatchedCall.current();
		if (call != null) {
			call.reach(Point.Kind.NAMED, description);
		}
	}

}
