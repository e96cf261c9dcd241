package dev.workhorse.autoconfigure.internal.handler;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Flow;
import java.util.concurrent.Future;
import java.util.function.Function;

import dev.workhorse.autoconfigure.internal.startup.StartupException;
import dev.workhorse.handler.EventMetadata;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobFailure;
import dev.workhorse.recurring.Occurrence;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.SpringProxy;
import org.springframework.core.GenericTypeResolver;
import org.springframework.core.KotlinDetector;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.util.ClassUtils;

/**
 * The parameters of a handler method.
 *
 * @param payloadType what the payload is read as; any type if the method takes none
 * @param payloadIndex the position of the payload among the arguments, or -1
 * @param parameters the types of all parameters, without Kotlin's continuation
 */
record JobHandlerSignature(Type payloadType, int payloadIndex, List<Class<?>> parameters) {

	/**
	 * The parameter types that a handler method may take besides the payload, each with
	 * the function that gets its value from the context.
	 */
	private static final Map<Class<?>, Function<JobContext, @Nullable Object>> CONTEXT_PARAMETERS = Map.of(
			JobContext.class, (context) -> context, EventMetadata.class, JobContext::event, Occurrence.class,
			JobContext::occurrence, JobFailure.class, JobContext::failure);

	private static final String[] ASYNC_RETURN_TYPES = { "java.util.concurrent.CompletionStage",
			"org.reactivestreams.Publisher", "kotlinx.coroutines.flow.Flow", "kotlinx.coroutines.Job" };

	/** The annotations whose methods Spring calls on another thread. */
	private static final String[] ASYNC_ANNOTATIONS = { "org.springframework.scheduling.annotation.Async",
			"jakarta.ejb.Asynchronous", "jakarta.enterprise.concurrent.Asynchronous" };

	private static final String COMPLETES_TOO_EARLY_MESSAGE = ", so the job would count as done before its work is finished";

	private static final String COROUTINES_CLASS_NAME = "kotlinx.coroutines.BuildersKt";

	static JobHandlerSignature of(Method method, Class<?> beanClass, String description) {
		checkInvocableAsHandler(method, description);
		rejectAsyncAnnotations(method, beanClass, description);
		List<Class<?>> parameters = List.of(method.getParameterTypes());
		if (KotlinDetector.isSuspendingFunction(method)) {
			parameters = parameters.subList(0, parameters.size() - 1);
		}
		int payloadIndex = -1;
		Type payloadType = Object.class;
		for (int i = 0; i < parameters.size(); i++) {
			Class<?> parameter = parameters.get(i);
			if (isFromContext(parameter)) {
				rejectIf(parameters.indexOf(parameter) < i,
						"%s takes the %s twice".formatted(description, parameter.getSimpleName()), "keep one of them");
				continue;
			}
			rejectIf(payloadIndex >= 0, description + " takes more than one payload",
					"declare at most one payload, JobContext, EventMetadata, Occurrence and JobFailure; combine several "
							+ "values in one record");
			payloadIndex = i;
			payloadType = payloadType(method, i, beanClass, description);
		}
		return new JobHandlerSignature(payloadType, payloadIndex, parameters);
	}

	/**
	 * Whether a parameter of this type is supplied from the {@link JobContext}, and so is
	 * not the payload.
	 */
	static boolean isFromContext(Type type) {
		return type instanceof Class<?> parameter && CONTEXT_PARAMETERS.containsKey(parameter);
	}

	private static void checkInvocableAsHandler(Method method, String description) {
		rejectIf(Modifier.isStatic(method.getModifiers()), description + " is static", "make it an instance method");
		rejectIf(
				KotlinDetector.isSuspendingFunction(method)
						&& !ClassUtils.isPresent(COROUTINES_CLASS_NAME, JobHandlerSignature.class.getClassLoader()),
				description + " is a suspending function, but Kotlin's coroutines library is missing",
				"add the dependency org.jetbrains.kotlinx:kotlinx-coroutines-reactor");
		Class<?> returned = KotlinFunctions.valueType(method);
		rejectIf(isAsynchronous(returned), description + " returns " + returned.getName() + COMPLETES_TOO_EARLY_MESSAGE,
				"wait for the work in the method and return its result; a handler may block");
	}

	/**
	 * Reject a handler that Spring would call asynchronously. Like Spring, this checks
	 * the method and the bean's class, including overridden methods, superclasses and
	 * interfaces.
	 */
	private static void rejectAsyncAnnotations(Method method, Class<?> beanClass, String description) {
		for (String name : ASYNC_ANNOTATIONS) {
			String annotation = " @" + ClassUtils.getShortName(name);
			rejectIf(isAnnotated(method, name), description + " is" + annotation + COMPLETES_TOO_EARLY_MESSAGE,
					"remove the annotation; a handler may block");
			rejectIf(isAnnotated(beanClass, name),
					description + " belongs to a class that is" + annotation + COMPLETES_TOO_EARLY_MESSAGE,
					"annotate the other methods of the class instead; a handler may block");
		}
	}

	private static boolean isAnnotated(AnnotatedElement element, String annotation) {
		return MergedAnnotations.from(element, SearchStrategy.TYPE_HIERARCHY).isPresent(annotation);
	}

	private static boolean isAsynchronous(Class<?> type) {
		if (Future.class.isAssignableFrom(type) || Flow.Publisher.class.isAssignableFrom(type)) {
			return true;
		}
		for (String name : ASYNC_RETURN_TYPES) {
			ClassLoader classLoader = JobHandlerSignature.class.getClassLoader();
			if (ClassUtils.isPresent(name, classLoader)
					&& ClassUtils.resolveClassName(name, classLoader).isAssignableFrom(type)) {
				return true;
			}
		}
		return false;
	}

	private static Type payloadType(Method method, int index, Class<?> beanClass, String description) {
		Type declared = method.getGenericParameterTypes()[index];
		if (declared instanceof Class<?>) {
			return declared;
		}
		Type resolved = GenericTypeResolver.resolveType(declared, beanClass);
		rejectIf(hasTypeVariable(ResolvableType.forType(resolved)),
				description + " takes a payload of the unresolved generic type " + declared.getTypeName(),
				"declare a concrete type");
		return resolved;
	}

	private static boolean hasTypeVariable(ResolvableType type) {
		return type.getType() instanceof TypeVariable<?>
				|| Arrays.stream(type.getGenerics()).anyMatch((generic) -> hasTypeVariable(generic))
				|| (type.isArray() && hasTypeVariable(type.getComponentType()));
	}

	static void rejectFinalProxiedMethod(Method method, Class<?> type, String description) {
		boolean byClass = SpringProxy.class.isAssignableFrom(type) && method.getDeclaringClass().isAssignableFrom(type);
		rejectIf(byClass && Modifier.isFinal(method.getModifiers()),
				description + " is final, so the proxy around its bean cannot delegate it",
				"remove the final modifier");
	}

	private static void rejectIf(boolean condition, String description, String action) {
		if (condition) {
			throw new StartupException(description, action, null);
		}
	}

	boolean takes(Class<?> parameter) {
		return this.parameters.contains(parameter);
	}

	@Nullable Object[] arguments(@Nullable Object payload, JobContext context) {
		@Nullable Object[] arguments = new Object[this.parameters.size()];
		for (int i = 0; i < arguments.length; i++) {
			Function<JobContext, @Nullable Object> value = CONTEXT_PARAMETERS.get(this.parameters.get(i));
			arguments[i] = (value != null) ? value.apply(context) : payload;
		}
		return arguments;
	}

}
