package dev.workhorse.autoconfigure;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

import dev.workhorse.PrintableText;
import dev.workhorse.autoconfigure.internal.properties.WorkhorseProperties;
import dev.workhorse.observation.WorkhorseListener;
import dev.workhorse.runtime.WorkhorseBuilder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.boot.cloud.CloudPlatform;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/**
 * Names the defaults of properties that may not suit this node, unless the application
 * has set them.
 */
final class PropertyAdvice {

	private static final Logger logger = LoggerFactory.getLogger(PropertyAdvice.class);

	private static final Duration KUBERNETES_GRACE = Duration.ofSeconds(30);

	private static final Duration TIME_TO_STOP = Duration.ofSeconds(10);

	private final WorkhorseProperties properties;

	private final Environment environment;

	PropertyAdvice(WorkhorseProperties properties, Environment environment) {
		this.properties = properties;
		this.environment = environment;
	}

	void apply(WorkhorseBuilder builder) {
		Duration grace = this.properties.worker().shutdownGrace();
		if (!this.properties.worker().enabled()) {
			checkRetention();
		}
		else if (!isSet("workhorse.worker.shutdown-grace")) {
			builder.listener(new LongHandlers(grace));
		}
		else if (grace.plus(TIME_TO_STOP).compareTo(KUBERNETES_GRACE) > 0
				&& CloudPlatform.KUBERNETES.isActive(this.environment)) {
			logger.info(
					"This node may take {} seconds to stop. Kubernetes kills it after {} unless you raise "
							+ "terminationGracePeriodSeconds",
					grace.plus(TIME_TO_STOP).toSeconds(), KUBERNETES_GRACE.toSeconds());
		}
	}

	// A node without a worker does not register, so no other node can compare settings.
	private void checkRetention() {
		if (Stream.of("succeeded", "failed", "cancelled").noneMatch((state) -> isSet("workhorse.retention." + state))) {
			WorkhorseProperties.Retention retention = this.properties.retention();
			logger
				.info("This node runs no jobs, but it removes succeeded ones after {} hours and dead letters after {} "
						+ "days. The shortest time of all nodes wins, so set workhorse.retention.* here as on your workers",
						retention.succeeded().toHours(), retention.failed().toDays());
		}
	}

	private boolean isSet(String property) {
		return Binder.get(this.environment).bind(property, Object.class).isBound();
	}

	/**
	 * Warns of a handler that a deployment would interrupt, before one does.
	 */
	private static final class LongHandlers implements WorkhorseListener {

		private final Set<String> types = ConcurrentHashMap.newKeySet();

		private final Duration grace;

		LongHandlers(Duration grace) {
			this.grace = grace;
		}

		@Override
		public void onAttemptEnd(AttemptEnded ended) {
			if (ended.duration().compareTo(this.grace) > 0 && this.types.add(ended.type())) {
				logger.warn("A job of type '{}' ran for {} seconds, but a shutdown interrupts handlers after {}, and "
						+ "their jobs run again. Set workhorse.worker.shutdown-grace: higher to let them finish, or to "
						+ "{}s to accept that (logged once for the type)", PrintableText.of(ended.type()),
						ended.duration().toSeconds(), this.grace.toSeconds(), this.grace.toSeconds());
			}
		}

	}

}
