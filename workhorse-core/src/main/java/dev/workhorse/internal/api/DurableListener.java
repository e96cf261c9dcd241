package dev.workhorse.internal.api;

import org.springframework.core.ResolvableType;

/**
 * What a node needs to enqueue the jobs of a method with {@code @DurableEventListener}.
 *
 * @param event the events that it listens for
 * @param jobType the type of its jobs
 * @param queue the queue of its jobs
 * @param polymorphic whether the event type has {@code @JsonTypeInfo}, so that the stored
 * JSON names each event's class
 */
public record DurableListener(ResolvableType event, String jobType, String queue, boolean polymorphic) {

}
