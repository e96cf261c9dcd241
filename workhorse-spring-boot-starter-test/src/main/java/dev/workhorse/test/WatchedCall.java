package dev.workhorse.test;

import java.lang.StackWalker.StackFrame;
import java.util.function.Predicate;

import dev.workhorse.test.CallSites.Site;
import dev.workhorse.test.Point.Kind;
import org.jspecify.annotations.Nullable;

/**
 * One call of a handler in a crash test. The crash is an {@code Error} that is thrown at
 * a crash point, and again at every later point, so a handler that catches the error gets
 * no further.
 */
final class WatchedCall {

	private static final ThreadLocal<@Nullable WatchedCall> CURRENT = new ThreadLocal<>();

	private final String jobType;

	private final String handler;

	private final CallSites sites;

	private final Predicate<Point> diesAt;

	private boolean committing;

	private boolean dead;

	WatchedCall(String jobType, String handler, CallSites sites, Predicate<Point> diesAt) {
		this.jobType = jobType;
		this.handler = handler;
		this.sites = sites;
		this.diesAt = diesAt;
	}

	static @Nullable WatchedCall current() {
		return CURRENT.get();
	}

	static boolean isHandlerCallFrame(StackFrame frame) {
		return frame.getDeclaringClass() == WatchedCall.class && frame.getMethodName().equals("survives");
	}

	boolean survives(Runnable call) {
		WatchedCall outer = CURRENT.get();
		CURRENT.set(this);
		try {
			call.run();
		}
		catch (Crash ex) {
			this.dead = true;
		}
		finally {
			CURRENT.set(outer);
		}
		return !this.dead;
	}

	void reach(Kind kind, String event) {
		reach(kind, event, this.sites.current());
	}

	private void reach(Kind kind, String event, Site site) {
		requireAlive();
		this.dead = this.diesAt.test(new Point(this.jobType, this.handler, kind, event, site.line()));
		requireAlive();
	}

	/**
	 * Run a commit, or an auto-committed statement, with one crash point before it and
	 * one after it.
	 * @param what the name of the operation, such as "insert"
	 */
	@Nullable Object commit(String what, Work work) throws Throwable {
		if (this.committing) {
			// This call is nested in another commit, which happens when one DataSource
			// bean wraps another. The outer connection has already added the crash points
			// for this commit.
			return work.run();
		}
		Site site = this.sites.current();
		Kind kind = (site.workhorseCall() != null) ? Kind.INTERNAL : Kind.FIXED;
		String name = (kind == Kind.INTERNAL && !what.equals("commit")) ? "a statement of " + site.workhorseCall()
				: "the " + what;
		reach(kind, "before " + name, site);
		Object result;
		this.committing = true;
		try {
			result = work.run();
		}
		finally {
			this.committing = false;
		}
		reach(kind, "after " + name, site);
		return result;
	}

	boolean isDead() {
		return this.dead;
	}

	void requireAlive() {
		if (this.dead) {
			throw new Crash();
		}
	}

	/**
	 * A JDBC call to run.
	 */
	interface Work {

		@Nullable Object run() throws Throwable;

	}

	/**
	 * The error that simulates the crash by unwinding the handler's stack.
	 */
	private static final class Crash extends Error {

		Crash() {
			super("A crash test has killed this handler");
		}

	}

}
