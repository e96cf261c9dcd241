package dev.workhorse.autoconfigure.internal.event;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import dev.workhorse.autoconfigure.internal.handler.DurableListener;
import dev.workhorse.internal.setup.SetupWarning;
import dev.workhorse.internal.setup.SetupWarnings;

import org.springframework.context.ApplicationListener;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.core.ResolvableType;

/**
 * Warns about events that a durable listener missed, because they were published before
 * Spring had registered the listener methods.
 */
final class MissedEventDetector implements ApplicationListener<PayloadApplicationEvent<?>> {

	private final Set<ResolvableType> earlyEventTypes = ConcurrentHashMap.newKeySet();

	private volatile boolean listenersRegistered;

	@Override
	public void onApplicationEvent(PayloadApplicationEvent<?> event) {
		if (!this.listenersRegistered) {
			this.earlyEventTypes.add(event.getResolvableType());
		}
	}

	@Override
	public boolean supportsAsyncExecution() {
		return false;
	}

	void reportMissedEvents(DurableEvents events) {
		this.listenersRegistered = true;
		for (ResolvableType type : this.earlyEventTypes) {
			for (DurableListener listener : events.listenersFor(type)) {
				SetupWarnings.shared()
					.report(SetupWarning.MISSED_EVENT,
							"Durable listener '{}' missed an event that was published while beans were being created. "
									+ "Publish {} from a SmartInitializingSingleton or an ApplicationRunner",
							listener.jobType(), listener.event());
			}
		}
	}

}
