package dev.workhorse.test;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.IntSupplier;
import java.util.function.Predicate;

import dev.workhorse.handler.JobContext;
import dev.workhorse.internal.crash.CrashHook;
import dev.workhorse.test.ReachedCrashPoint.Kind;
import org.jspecify.annotations.Nullable;

/**
 * One run of a crash test. It records the crash points that its jobs pass, up to the
 * point at which it kills a handler.
 */
final class CrashRun extends CrashHook {

	private final CallSites callSites;

	private final Predicate<List<ReachedCrashPoint>> crashCondition;

	private final List<ReachedCrashPoint> passedPoints = new ArrayList<>();

	private @Nullable CrashedAttempt crashedAttempt;

	/**
	 * Create one execution of a crash test.
	 * @param crashCondition receives the crash points passed so far, and returns whether
	 * to kill the handler at the latest of them
	 */
	CrashRun(Class<?> testClass, Predicate<List<ReachedCrashPoint>> crashCondition) {
		this.callSites = new CallSites(testClass);
		this.crashCondition = crashCondition;
	}

	static boolean isActive() {
		return ofThread() != null;
	}

	/**
	 * Wrap work so that it belongs to this thread's crash run, if there is one, even when
	 * it executes on another thread.
	 */
	static IntSupplier propagateTo(IntSupplier work) {
		CrashHook run = ofThread();
		return (run != null) ? () -> run.runWithHookInstalled(work) : work;
	}

	@Override
	public boolean survives(JobContext job, String handler, Runnable call) {
		return new CrashableHandlerCall(job.type(), handler, this.callSites,
				(point) -> recordPointAndDecideCrash(point, job))
			.survives(call);
	}

	private boolean recordPointAndDecideCrash(ReachedCrashPoint point, JobContext job) {
		if (this.crashedAttempt != null) {
			return false;
		}
		this.passedPoints.add(point);
		this.crashedAttempt = (this.crashCondition.test(this.passedPoints))
				? new CrashedAttempt(job, new Throwable("The node died here")) : null;
		return this.crashedAttempt != null;
	}

	@Override
	public void afterWork(String step) {
		CrashPoint.reach("after the work of " + step);
	}

	@Override
	public void afterHandler() {
		Objects.requireNonNull(CrashableHandlerCall.current()).reachCrashPoint(Kind.FIXED, "after the handler");
	}

	@Override
	public boolean hasCrashed() {
		CrashableHandlerCall call = CrashableHandlerCall.current();
		return call != null && call.hasCrashed();
	}

	List<ReachedCrashPoint> passedPoints() {
		return this.passedPoints;
	}

	/**
	 * The attempt that this run has killed, or {@code null} if it has killed none yet.
	 */
	@Nullable CrashedAttempt crashedAttempt() {
		return this.crashedAttempt;
	}

	/**
	 * An attempt that has crashed.
	 *
	 * @param job its job
	 * @param stack the stack trace at the crash, which helps because the point's line may
	 * be in a shared method or a fake
	 */
	record CrashedAttempt(JobContext job, Throwable stack) {
	}

}
