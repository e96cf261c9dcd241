package dev.workhorse.autoconfigure.internal.handler;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.lang.reflect.Type;
import java.lang.reflect.UndeclaredThrowableException;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.workhorse.autoconfigure.internal.startup.StartupException;
import dev.workhorse.event.DurableEventListener;
import dev.workhorse.handler.Handler;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobFailureHandler;
import dev.workhorse.handler.JobHandler;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ReflectionUtils;

/**
 * A handler method on a bean. The bean is looked up at every attempt, so that lazy and
 * scoped beans are created no earlier than their first job.
 */
final class JobHandlerMethod implements Handler<Object> {

	private final BeanFactory beanFactory;

	private final String beanName;

	private final Method method;

	private final JobHandlerSignature signature;

	private final @Nullable PayloadValidation validation;

	private final TransactionAttributes transactionAttributes;

	private final boolean runsInJobTransaction;

	/**
	 * Caches the method to invoke for each runtime class of the bean. For a proxy, this
	 * differs from the declared method.
	 */
	private final Map<Class<?>, Method> invocableMethodsByClass = new ConcurrentHashMap<>();

	JobHandlerMethod(BeanFactory beanFactory, String beanName, Class<?> beanClass, Method method) {
		this.beanFactory = beanFactory;
		this.beanName = beanName;
		this.method = method;
		this.transactionAttributes = new TransactionAttributes(method, beanClass, toString());
		JobHandler annotation = AnnotatedElementUtils.findMergedAnnotation(method, JobHandler.class);
		this.runsInJobTransaction = annotation != null && annotation.transactional();
		this.signature = JobHandlerSignature.of(method, beanClass, toString());
		if (BatchHandlerMethod.itemType(this.signature.payloadType()) != null) {
			BatchHandlerMethod.checkSignature(method, beanClass, this.signature, toString());
		}
		int payload = this.signature.payloadIndex();
		this.validation = (payload >= 0)
				? PayloadValidation.of(method.getParameters()[payload], beanFactory, toString()) : null;
	}

	Method method() {
		return this.method;
	}

	Type payloadType() {
		Type parameter = this.signature.payloadType();
		return Objects.requireNonNullElse(BatchHandlerMethod.itemType(parameter), parameter);
	}

	TransactionAttributes transactionAttributes() {
		return this.transactionAttributes;
	}

	/**
	 * Whether the handler has {@code transactional = true}.
	 */
	boolean runsInJobTransaction() {
		return this.runsInJobTransaction;
	}

	boolean takesBatch() {
		return BatchHandlerMethod.itemType(this.signature.payloadType()) != null;
	}

	boolean takes(Class<?> parameter) {
		return this.signature.takes(parameter);
	}

	boolean isFailureHandler() {
		return AnnotatedElementUtils.hasAnnotation(this.method, JobFailureHandler.class);
	}

	boolean runsOnCancel() {
		JobFailureHandler annotation = AnnotatedElementUtils.findMergedAnnotation(this.method, JobFailureHandler.class);
		return annotation != null && annotation.onCancel();
	}

	/**
	 * Whether the method has a payload parameter that is not nullable.
	 */
	boolean requiresPayload() {
		int payload = this.signature.payloadIndex();
		return payload >= 0 && !isNullable(payload);
	}

	// Checks the annotations by hand, because Spring 6.2 does not have the Nullness class
	// yet.
	private boolean isNullable(int index) {
		if (KotlinFunctions.supportsKotlinReflection(this.method)) {
			return KotlinFunctions.isNullable(this.method, index);
		}
		Parameter parameter = this.method.getParameters()[index];
		return parameter.getAnnotatedType().isAnnotationPresent(Nullable.class) || Stream.of(parameter.getAnnotations())
			.anyMatch((annotation) -> annotation.annotationType().getSimpleName().equals("Nullable"));
	}

	/**
	 * Check that the method can be called on the bean.
	 * @param type the type of the bean, possibly a proxy
	 */
	void checkInvocable(Class<?> type) {
		findInvocableMethod(type);
	}

	@Override
	public @Nullable Object handle(@Nullable Object payload, JobContext context) throws Exception {
		validate(payload);
		return call(this.signature.arguments(payload, context));
	}

	void validate(@Nullable Object payload) {
		if (this.validation != null) {
			this.validation.check(payload);
		}
	}

	@Nullable Object call(@Nullable Object[] arguments) throws Exception {
		Object bean = this.beanFactory.getBean(this.beanName);
		Method target = this.invocableMethodsByClass.computeIfAbsent(bean.getClass(), this::findInvocableMethod);
		return new AdvisedCall(this, bean, target).run(() -> call(target, bean, arguments));
	}

	private static @Nullable Object call(Method target, Object bean, @Nullable Object[] arguments) throws Exception {
		try {
			return KotlinFunctions.call(target, bean, arguments);
		}
		catch (InvocationTargetException ex) {
			throw unwrap(ex.getTargetException());
		}
		catch (UndeclaredThrowableException ex) {
			throw unwrap(ex);
		}
	}

	static Exception unwrap(Throwable thrown) {
		Throwable cause = (thrown instanceof UndeclaredThrowableException && thrown.getCause() != null)
				? thrown.getCause() : thrown;
		if (cause instanceof Error error) {
			throw error;
		}
		return (cause instanceof Exception exception) ? exception : new UndeclaredThrowableException(cause);
	}

	private Method findInvocableMethod(Class<?> type) {
		JobHandlerSignature.rejectFinalProxiedMethod(this.method, type, toString());
		try {
			Method selected = AopUtils.selectInvocableMethod(this.method, type);
			ReflectionUtils.makeAccessible(selected);
			return selected;
		}
		catch (IllegalStateException ex) {
			throw new StartupException(this + " cannot be called through the proxy around its bean",
					"declare the method in an interface of the bean, or use class proxies "
							+ "(spring.aop.proxy-target-class=true) and a non-private method",
					ex);
		}
	}

	@Override
	public String toString() {
		String parameters = Arrays.stream(this.method.getParameterTypes())
			.map(Class::getSimpleName)
			.collect(Collectors.joining(", "));
		boolean listener = AnnotatedElementUtils.hasAnnotation(this.method, DurableEventListener.class);
		String annotation = (listener) ? "DurableEventListener" : "JobHandler";
		return "@%s method %s.%s(%s) of bean '%s'".formatted((isFailureHandler()) ? "JobFailureHandler" : annotation,
				this.method.getDeclaringClass().getName(), this.method.getName(), parameters, this.beanName);
	}

}
