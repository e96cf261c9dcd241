package dev.workhorse.autoconfigure.metrics;

import java.util.Set;

import io.micrometer.core.instrument.LongTaskTimer;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Timer;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler;

/**
 * Records Micrometer's long task timers for enqueue requests and job attempts. Spring
 * Boot recorded them for all observations up to 4.1, and since 4.2 does so only if a
 * property enables them.
 */
final class LongTaskTimerHandler implements ObservationHandler<Observation.Context> {

	private static final Set<String> TIMED_OBSERVATION_NAMES = Set.of("workhorse.request", "workhorse.attempt");

	private final MeterRegistry registry;

	LongTaskTimerHandler(MeterRegistry registry) {
		this.registry = registry;
	}

	@Override
	public boolean supportsContext(Observation.Context context) {
		String name = context.getName();
		return name != null && TIMED_OBSERVATION_NAMES.contains(name);
	}

	@Override
	public void onStart(Observation.Context context) {
		// Spring Boot's own meter handler runs before this one, and stores the timers
		// that it starts in the context. Start a long task timer only if that handler has
		// started an ordinary timer but no long task timer.
		if (context.containsKey(Timer.Sample.class) && !context.containsKey(LongTaskTimer.Sample.class)) {
			LongTaskTimer timer = this.registry.more()
				.longTaskTimer(context.getName() + ".active",
						context.getLowCardinalityKeyValues()
							.stream()
							.map((value) -> Tag.of(value.getKey(), value.getValue()))
							.toList());
			context.put(LongTaskTimerHandler.class, timer.start());
		}
	}

	@Override
	public void onStop(Observation.Context context) {
		LongTaskTimer.Sample sample = context.get(LongTaskTimerHandler.class);
		if (sample != null) {
			sample.stop();
		}
	}

}
