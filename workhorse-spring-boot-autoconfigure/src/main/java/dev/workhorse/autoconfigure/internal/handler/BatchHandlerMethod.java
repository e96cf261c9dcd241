package dev.workhorse.autoconfigure.internal.handler;

import java.lang.reflect.AnnotatedParameterizedType;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.util.ArrayList;
import java.util.List;

import dev.workhorse.autoconfigure.internal.startup.StartupException;
import dev.workhorse.handler.BatchHandler;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.handler.JobItem;
import dev.workhorse.internal.api.Bounds;
import org.jspecify.annotations.Nullable;

import org.springframework.core.ParameterizedTypeReference;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ClassUtils;
import org.springframework.validation.annotation.Validated;

/**
 * Calls a {@link JobHandler @JobHandler} method that takes a batch.
 *
 * @param method the method
 */
record BatchHandlerMethod(JobHandlerMethod method) implements BatchHandler<Object> {

	/**
	 * Find the payload type in a list of {@link JobItem}s.
	 * @return the type, or {@code null} for any other parameter
	 */
	static @Nullable Type itemType(Type parameter) {
		ResolvableType list = ResolvableType.forType(parameter);
		if (list.toClass() != List.class || list.getGeneric().toClass() != JobItem.class) {
			return null;
		}
		ResolvableType payload = list.getGeneric(0, 0);
		return (payload.getType() instanceof TypeVariable<?>) ? Object.class : payload.getType();
	}

	/**
	 * Define a handler of single jobs or of batches, as its annotation says.
	 */
	static HandlerDefinition define(String type, JobHandlerMethod method, JobHandler annotation) {
		if (method.takesBatch() != (annotation.batch() != 0)) {
			throw new StartupException(
					method + ((method.takesBatch()) ? " takes job items, but sets no 'batch'"
							: " sets 'batch', but takes no job items"),
					"set 'batch' and take a List<JobItem<YourPayload>>, or do neither", null);
		}
		ParameterizedTypeReference<Object> payload = ParameterizedTypeReference.forType(method.payloadType());
		HandlerDefinition definition = (method.takesBatch())
				? HandlerDefinition.ofBatch(type, payload, annotation.batch(), new BatchHandlerMethod(method))
				: HandlerDefinition.of(type, payload, method);
		return (annotation.linger().isEmpty()) ? definition
				: definition.linger(Bounds.duration("linger", annotation.linger()));
	}

	static void checkSignature(Method method, Class<?> beanClass, JobHandlerSignature signature, String description) {
		Class<?> returned = KotlinFunctions.valueType(method);
		if (signature.parameters().size() > 1
				|| !(ClassUtils.isVoidType(returned) || returned.getName().equals("kotlin.Unit"))) {
			throw new StartupException(description + " takes a batch, so it can have no other parameter and no result",
					"use context() and succeed(result) of each item", null);
		}
		if (AnnotatedElementUtils.hasAnnotation(beanClass, Validated.class) && hasValidInsideItem(method)) {
			throw new StartupException(
					description + " has @Valid inside JobItem, which the validator of a @Validated bean cannot read",
					"write List<@Valid JobItem<YourPayload>>", null);
		}
	}

	private static boolean hasValidInsideItem(Method method) {
		return method.getAnnotatedParameterTypes()[0] instanceof AnnotatedParameterizedType list
				&& list.getAnnotatedActualTypeArguments()[0] instanceof AnnotatedParameterizedType item
				&& PayloadValidation.isAskedForInside(item);
	}

	@Override
	public void handle(List<JobItem<Object>> items) throws Exception {
		List<JobItem<Object>> valid = new ArrayList<>();
		for (JobItem<Object> item : items) {
			try {
				this.method.validate(item.payload());
				valid.add(item);
			}
			catch (RuntimeException ex) {
				item.fail(ex);
			}
		}
		if (!valid.isEmpty()) {
			this.method.call(new Object[] { valid });
		}
	}

	@Override
	public String toString() {
		return this.method.toString();
	}

}
