package dev.workhorse.autoconfigure.internal.handler;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;

import dev.workhorse.JobOptions;
import dev.workhorse.autoconfigure.internal.startup.StartupException;
import dev.workhorse.event.DurableEventListener;
import dev.workhorse.internal.api.Bounds;
import dev.workhorse.internal.api.DurableListener;
import dev.workhorse.internal.api.PayloadType;
import org.jspecify.annotations.Nullable;

import org.springframework.context.ApplicationEvent;
import org.springframework.context.event.EventListener;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;

/**
 * Reads and checks {@link DurableEventListener} methods.
 */
final class DurableListenerMethods {

	private static final String TYPE_INFO = "com.fasterxml.jackson.annotation.JsonTypeInfo";

	private DurableListenerMethods() {
	}

	/**
	 * Create the description of a {@link DurableEventListener} method, which handles
	 * Spring application events in jobs.
	 * @return the listener, {@code null} if the method is not a durable listener
	 */
	static @Nullable DurableListener describe(Method method, Class<?> beanClass, JobHandlerMethod handler,
			AnnotationValues values, String typeQueue) {
		DurableEventListener annotation = AnnotatedElementUtils.findMergedAnnotation(method,
				DurableEventListener.class);
		if (annotation == null) {
			return null;
		}
		annotation = values.resolve(annotation, DurableEventListener.class);
		ResolvableType event = ResolvableType.forType(handler.payloadType());
		Class<?> eventClass = event.toClass();
		checkListenerMethod(method, eventClass, handler);
		String id = (!annotation.id().isEmpty()) ? annotation.id()
				: "%s.%s(%s)".formatted(beanClass.getName(), method.getName(), eventClass.getSimpleName());
		String queue = (!annotation.queue().equals(JobOptions.DEFAULT_QUEUE)) ? Bounds.name("queue", annotation.queue())
				: typeQueue;
		return new DurableListener(event, id, queue, hasTypeInfo(eventClass));
	}

	private static void checkListenerMethod(Method method, Class<?> event, JobHandlerMethod handler) {
		rejectIf(event == Object.class, handler + " does not say which event it listens for",
				"add a parameter of the event's class");
		rejectIf(ApplicationEvent.class.isAssignableFrom(event),
				"%s listens for %s, an ApplicationEvent, which cannot be stored".formatted(handler, event.getName()),
				"publish a plain object such as a record, or use @EventListener");
		rejectIf(isAbstractWithoutTypeInfo(event),
				"%s listens for %s, which is abstract, so the event cannot be read back".formatted(handler,
						event.getName()),
				"listen for the classes that are published, or annotate the abstract one with @JsonTypeInfo");
		rejectIf(KotlinFunctions.valueType(method) != void.class, handler + " returns a value, which would be ignored",
				"publish further events with an ApplicationEventPublisher, and return nothing");
		rejectIf(AnnotatedElementUtils.hasAnnotation(method, EventListener.class),
				handler + " is an @EventListener, too, and would get each event twice",
				"remove one of the annotations");
		// Fails now if the event class has an invalid @JobKey.
		PayloadType.of(event);
	}

	private static boolean isAbstractWithoutTypeInfo(Class<?> event) {
		return Modifier.isAbstract(event.getModifiers()) && !event.isPrimitive() && !event.isArray()
				&& !event.getName().startsWith("java.") && !hasTypeInfo(event);
	}

	private static boolean hasTypeInfo(Class<?> event) {
		return MergedAnnotations.from(event, SearchStrategy.TYPE_HIERARCHY).isPresent(TYPE_INFO);
	}

	private static void rejectIf(boolean condition, String description, String action) {
		if (condition) {
			throw new StartupException(description, action, null);
		}
	}

}
