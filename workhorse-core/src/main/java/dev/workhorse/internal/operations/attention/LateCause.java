package dev.workhorse.internal.operations.attention;

import java.util.List;

import dev.workhorse.operations.JobHold;
import org.jspecify.annotations.Nullable;

/**
 * Why a queue is late.
 *
 * @param handlersHang whether its jobs wait for handlers that do not return
 * @param hold why its first ready job is blocked, if that is known
 */
public record LateCause(boolean handlersHang, @Nullable JobHold hold) implements InternalDetails {

	static LateCause of(boolean handlersHang, List<JobHold> holds) {
		return new LateCause(handlersHang,
				holds.stream()
					.filter((hold) -> hold.kind().equals("ordered"))
					.findFirst()
					.or(() -> holds.stream().findFirst())
					.orElse(null));
	}

}
