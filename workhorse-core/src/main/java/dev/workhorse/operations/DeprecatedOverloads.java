package dev.workhorse.operations;

import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

/**
 * Calls a deprecated overload of {@link Jobs} from the method that replaced it.
 * Implementations written for one release override only the deprecated method, and those
 * for a later release only its replacement, so each must default to the other. This class
 * ends the recursion if neither is overridden.
 */
final class DeprecatedOverloads {

	private static final ThreadLocal<@Nullable Call> CALL_IN_PROGRESS = new ThreadLocal<>();

	private DeprecatedOverloads() {
	}

	/**
	 * Call the deprecated overload. If that overload has just called us for the same
	 * target, neither method is overridden, so throw instead of recursing.
	 */
	@SuppressWarnings("ReferenceEquality")
	static <T> T call(Jobs jobs, String method, Object target, Supplier<T> overload) {
		Call outer = CALL_IN_PROGRESS.get();
		if (outer != null && outer.jobs() == jobs && outer.method().equals(method) && outer.target() == target) {
			throw new UnsupportedOperationException(
					"%s does not implement Jobs.%s; override the method that takes an Audit"
						.formatted(jobs.getClass().getName(), method));
		}
		CALL_IN_PROGRESS.set(new Call(jobs, method, target));
		try {
			return overload.get();
		}
		finally {
			CALL_IN_PROGRESS.set(outer);
		}
	}

	/**
	 * Identifies a call of a deprecated overload, to detect recursion: the instance, the
	 * method name, and the argument that the call acts on, such as a job id.
	 */
	private record Call(Jobs jobs, String method, Object target) {
	}

}
