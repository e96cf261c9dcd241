package dev.workhorse.autoconfigure.internal.handler;

import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import org.springframework.aot.hint.BindingReflectionHintsRegistrar;
import org.springframework.aot.hint.ExecutableMode;
import org.springframework.aot.hint.ReflectionHints;
import org.springframework.beans.factory.aot.BeanRegistrationAotContribution;
import org.springframework.beans.factory.aot.BeanRegistrationAotProcessor;
import org.springframework.beans.factory.support.RegisteredBean;
import org.springframework.util.ClassUtils;

/**
 * Keeps handler methods, payloads and results reachable in a native image.
 */
final class JobHandlerAotProcessor implements BeanRegistrationAotProcessor {

	private final BindingReflectionHintsRegistrar bindingHints = new BindingReflectionHintsRegistrar();

	@Override
	public @Nullable BeanRegistrationAotContribution processAheadOfTime(RegisteredBean bean) {
		Class<?> beanClass = ClassUtils.getUserClass(bean.getBeanClass());
		Set<Method> methods = JobHandlerBeans.handlerMethods(beanClass).keySet();
		if (methods.isEmpty()) {
			return null;
		}
		return (context, code) -> methods
			.forEach((method) -> registerHints(context.getRuntimeHints().reflection(), method));
	}

	private void registerHints(ReflectionHints hints, Method method) {
		hints.registerMethod(method, ExecutableMode.INVOKE);
		Arrays.stream(method.getGenericParameterTypes())
			.filter((type) -> !JobHandlerSignature.isFromContext(type))
			.forEach((type) -> this.bindingHints.registerReflectionHints(hints, type));
		this.bindingHints.registerReflectionHints(hints, method.getGenericReturnType());
	}

}
