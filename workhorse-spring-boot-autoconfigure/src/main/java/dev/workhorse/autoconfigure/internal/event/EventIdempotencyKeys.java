package dev.workhorse.autoconfigure.internal.event;

import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.UUID;

import dev.workhorse.EnqueueIdempotencyConflictException;
import dev.workhorse.EnqueueKey;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.Idempotency;
import dev.workhorse.autoconfigure.internal.handler.AnnotationValues;
import dev.workhorse.internal.api.DurableListener;
import dev.workhorse.internal.api.PayloadType;
import dev.workhorse.operations.JobDetails;
import dev.workhorse.operations.Jobs;
import dev.workhorse.operations.KeyExplanation;
import dev.workhorse.payload.Jackson2PayloadCodec;
import dev.workhorse.payload.PayloadCodec;
import dev.workhorse.payload.PayloadException;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.util.function.SingletonSupplier;

/**
 * Keeps events of different classes from being treated as duplicates when they reach one
 * listener with the same {@code @JobKey} value. The first event uses the key in the
 * listener's scope (key namespace), where the keys that earlier releases stored are, too.
 * An event of another class then uses the key in a separate scope for that class.
 */
final class EventIdempotencyKeys {

	private final SingletonSupplier<Jobs> jobs;

	private final SingletonSupplier<PayloadCodec> codec;

	private final AnnotationValues annotationValues;

	EventIdempotencyKeys(ObjectProvider<Jobs> jobs, ObjectProvider<PayloadCodec> codec,
			AnnotationValues annotationValues) {
		this.jobs = SingletonSupplier.of(() -> jobs.getObject());
		this.codec = SingletonSupplier.of(() -> codec.getIfAvailable(Jackson2PayloadCodec::new));
		this.annotationValues = annotationValues;
	}

	void cacheRequiredBeans() {
		this.jobs.obtain();
		this.codec.obtain();
	}

	/**
	 * Create the first enqueue request to try for an event. The event's idempotency key
	 * normally goes into the listener's scope (key namespace). If an earlier event has
	 * put the same key into the separate scope for this event class, use that scope
	 * instead, because the key there expires later.
	 */
	EnqueueRequest initialRequest(DurableListener listener, Object event) {
		String key = (listener.polymorphic()) ? PayloadType.of(event.getClass()).key(event) : null;
		if (key != null) {
			KeyExplanation.Holder keyOwner = this.jobs.obtain()
				.explain(keyScopeForClass(listener, event), key)
				.holder();
			if (keyOwner != null && keyOwner.live()) {
				return requestInClassScope(listener, event);
			}
		}
		return new EnqueueRequest(listener.jobType(), event, EnqueueOptions.defaults().queue(listener.queue()));
	}

	/**
	 * Create the enqueue request to try next, after the event's idempotency key turned
	 * out to be in use in the listener's scope (key namespace). The new request uses the
	 * separate scope for the event's class.
	 * @return the request, or {@code null} if an earlier event of the same class already
	 * has the key
	 */
	@Nullable EnqueueRequest requestAfterConflict(DurableListener listener, Object event,
			EnqueueIdempotencyConflictException conflict) {
		if (!listener.polymorphic() || !conflict.scope().equals(listener.jobType())) {
			return null;
		}
		boolean sameClass = this.jobs.obtain()
			.find(conflict.existingJobId())
			.filter((job) -> storedEventHasSameClass(event, job, listener))
			.isPresent();
		return (sameClass) ? null : requestInClassScope(listener, event);
	}

	private boolean storedEventHasSameClass(Object event, JobDetails job, DurableListener listener) {
		try {
			Object storedEvent = this.codec.obtain().read(job.payload(), listener.event().getType());
			return storedEvent != null && storedEvent.getClass() == event.getClass();
		}
		catch (PayloadException ex) {
			// The earlier event with this key has a class that exists only in another
			// version of the application, so it cannot be this event's class.
			return false;
		}
	}

	private EnqueueRequest requestInClassScope(DurableListener listener, Object event) {
		PayloadType type = PayloadType.of(event.getClass());
		EnqueueKey key = new EnqueueKey(keyScopeForClass(listener, event), Objects.requireNonNull(type.key(event)));
		Idempotency idempotency = new Idempotency(key, type.keyTtl(this.annotationValues::resolveJobTypeAttribute));
		EnqueueOptions.Schedulable options = (type.isKeyWhileUnfinished()) ? EnqueueOptions.whileUnfinished(idempotency)
				: EnqueueOptions.idempotency(idempotency);
		return new EnqueueRequest(listener.jobType(), event, options.queue(listener.queue()));
	}

	private static String keyScopeForClass(DurableListener listener, Object event) {
		// Hash the job type and the event's class name, because together they may exceed
		// the maximum length of a key's scope name.
		String names = listener.jobType() + "/" + event.getClass().getName();
		return event.getClass().getSimpleName() + "/" + UUID.nameUUIDFromBytes(names.getBytes(StandardCharsets.UTF_8));
	}

}
