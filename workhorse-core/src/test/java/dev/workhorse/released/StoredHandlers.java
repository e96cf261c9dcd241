package dev.workhorse.released;

import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

import dev.workhorse.handler.ChildOptions;
import dev.workhorse.handler.EventMatch;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.Subscription;

/**
 * The handlers of the jobs in the dumps. This class is also compiled against each
 * release.
 */
final class StoredHandlers {

	private final String version;

	private final Runnable longWork;

	/**
	 * Create the handlers.
	 * @param version the value of each step, so that a result shows who took the step
	 * @param longWork the work during which the release is killed
	 */
	StoredHandlers(String version, Runnable longWork) {
		this.version = version;
		this.longWork = longWork;
	}

	List<HandlerDefinition> all() {
		return List.of(HandlerDefinition.of("echo", Object.class, (payload, job) -> payload),
				HandlerDefinition.of("subscriber", Object.class, (payload, job) -> payload)
					.subscribedTo(Subscription.to("ordered").where("/country", "\"de\"").payloadFields("order")),
				withSteps("long", (job) -> this.longWork.run()), withSteps("failing", (job) -> failInRelease()),
				withSteps("sleeping", (job) -> job.sleep("nap", Duration.ofHours(1))),
				withSteps("listening",
						(job) -> job.awaitEvent("payment", EventMatch.of("paid").where("/order", 7), Object.class)),
				withSteps("parent", (job) -> {
					job.invokeChild("child", "sleeping", "child", ChildOptions.defaults().cancelWithParent());
					job.awaitChild("child", String.class);
				}));
	}

	private HandlerDefinition withSteps(String type, Consumer<JobContext> between) {
		return HandlerDefinition.of(type, Object.class, (payload, job) -> {
			String first = job.checkpoint("first", String.class, () -> this.version);
			job.progress(50);
			between.accept(job);
			return first + " then " + job.checkpoint("second", String.class, () -> this.version);
		});
	}

	private void failInRelease() {
		if (this.version.equals("release")) {
			RuntimeException failure = new IllegalStateException("The bank is closed");
			failure.setStackTrace(new StackTraceElement[0]);
			throw failure;
		}
	}

}
