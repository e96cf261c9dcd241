package dev.workhorse.test;

import java.lang.StackWalker.StackFrame;
import java.util.function.Predicate;

import dev.workhorse.test.CallSites.Site;
import dev.workhorse.test.ReachedCrashPoint.Kind;
import org.jspecify.annotations.Nullable;

/**
 * One call of a handler in a crash test. The crash is an {@code Error} that is thrown at
 * a crash point, and again at every later point, so a handler that catches the error gets
 * no further.
 */
final class CrashableHandlerCall {

	private static final ThreadLocal<@Nullable CrashableHandlerCall> CURRENT = new ThreadLocal<>();

	private final String jobType;

	private final String handlerDescription;

	private final CallSites callSites;

	/** Decides whether to kill the handler at the crash point that it has reached. */
	private final Predicate<ReachedCrashPoint> crashCondition;

	private boolean committing;

	private boolean crashed;

	CrashableHandlerCall(String jobType, String handlerDescription, CallSites callSites,
			Predicate<ReachedCrashPoint> crashCondition) {
		this.jobType = jobType;
		this.handlerDescription = handlerDescription;
		this.callSites = callSites;
		this.crashCondition = crashCondition;
	}

	static @Nullable CrashableHandlerCall current() {
		return CURRENT.get();
	}

	static boolean isHandlerCallFrame(StackFrame frame) {
		return frame.getDeclaringClass() == CrashableHandlerCall.class && frame.getMethodName().equals("survives");
	}

	/**
	 * Run the handler call, and return whether it ended without a simulated crash.
	 */
	boolean survives(Runnable call) {
		CrashableHandlerCall outer = CURRENT.get();
		CURRENT.set(this);
		try {
			call.run();
		}
		catch (Crash ex) {
			this.crashed = true;
		}
		finally {
			CURRENT.set(outer);
		}
		return !this.crashed;
	}

	void reachCrashPoint(Kind kind, String event) {
		reachCrashPoint(kind, event, this.callSites.current());
	}

	private void reachCrashPoint(Kind kind, String event, Site site) {
		throwIfCrashed();
		this.crashed = this.crashCondition
			.test(new ReachedCrashPoint(this.jobType, this.handlerDescription, kind, event, site.line()));
		throwIfCrashed();
	}

	/**
	 * Run a commit, or an auto-committed statement, with one crash point before it and
	 * one after it.
	 * @param what the name of the operation, such as "insert"
	 */
	@Nullable Object commitBetweenCrashPoints(String what, JdbcCall work) throws Throwable {
		if (this.committing) {
			// This call is nested in another commit, which happens when one DataSource
			// bean wraps another. The outer connection has already added the crash points
			// for this commit.
			return work.run();
		}
		Site site = this.callSites.current();
		Kind kind = (site.workhorseCall() != null) ? Kind.INTERNAL : Kind.FIXED;
		String name = (kind == Kind.INTERNAL && !what.equals("commit")) ? "a statement of " + site.workhorseCall()
				: "the " + what;
		reachCrashPoint(kind, "before " + name, site);
		Object result;
		this.committing = true;
		try {
			result = work.run();
		}
		finally {
			this.committing = false;
		}
		reachCrashPoint(kind, "after " + name, site);
		return result;
	}

	boolean hasCrashed() {
		return this.crashed;
	}

	void throwIfCrashed() {
		if (this.crashed) {
			throw new Crash();
		}
	}

	/**
	 * A JDBC call to run.
	 */
	interface JdbcCall {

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
