package dev.workhorse.internal.exceptions;

import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.util.Objects;
import java.util.function.Function;

import dev.workhorse.payload.PayloadCodec;
import dev.workhorse.payload.PayloadException;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.BeanUtils;
import org.springframework.core.ResolvableType;
import org.springframework.core.codec.DecodingException;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Completes the copies of the exceptions of {@code RestClient} and {@code WebClient}. The
 * core does not depend on Spring's web modules, so it calls their public methods by name.
 */
final class SpringWeb {

	private static final String REQUEST_EXCEPTION = "org.springframework.web.reactive.function.client.WebClientRequestException";

	private static final String REST_CLIENT_EXCEPTION = "org.springframework.web.client.RestClientException";

	private static final String HTTP_METHOD = "org.springframework.http.HttpMethod";

	private static final String UNREADABLE = "Cannot read the body of the response";

	private SpringWeb() {
	}

	/**
	 * Return the headers of the request that has failed, which hold its credentials.
	 */
	static @Nullable Object requestHeaders(Throwable exception) {
		for (Class<?> type = exception.getClass(); type != null; type = type.getSuperclass()) {
			if (type.getName().equals(REQUEST_EXCEPTION)) {
				return ReflectionUtils.invokeMethod(ClassUtils.getMethod(type, "getHeaders"), exception);
			}
		}
		return null;
	}

	/**
	 * Replace a copy of an {@code HttpMethod} by its constant, because programs compare
	 * them with {@code ==}.
	 */
	static @Nullable Object toConstant(Object value) {
		if (!value.getClass().getName().equals(HTTP_METHOD)) {
			return value;
		}
		return ReflectionUtils.invokeMethod(ClassUtils.getMethod(value.getClass(), "valueOf", String.class), null,
				value.toString());
	}

	/**
	 * Give a response's exception the function behind {@code getResponseBodyAs}.
	 */
	static void restoreBodyReader(Throwable copy, PayloadCodec codec) {
		setBodyReader(copy, "setBodyConvertFunction", codec, (ex) -> restClientException(copy, ex));
		setBodyReader(copy, "setBodyDecodeFunction", codec, (ex) -> new DecodingException(UNREADABLE, ex));
	}

	private static void setBodyReader(Throwable copy, String setterName, PayloadCodec codec,
			Function<PayloadException, RuntimeException> translator) {
		Method setter = ClassUtils.getMethodIfAvailable(copy.getClass(), setterName, Function.class);
		if (setter == null) {
			return;
		}
		Function<ResolvableType, @Nullable Object> reader = (type) -> {
			try {
				return readBody(copy, type, codec);
			}
			catch (PayloadException ex) {
				throw translator.apply(ex);
			}
		};
		ReflectionUtils.invokeMethod(setter, copy, reader);
	}

	private static @Nullable Object readBody(Throwable copy, ResolvableType type, PayloadCodec codec) {
		String body = (String) get(copy, "getResponseBodyAsString");
		if (body.isEmpty()) {
			return null;
		}
		if (type.toClass() == byte[].class) {
			return get(copy, "getResponseBodyAsByteArray");
		}
		return (type.toClass() == String.class) ? body : codec.read(body, type.getType());
	}

	private static Object get(Throwable copy, String name) {
		Method getter = ClassUtils.getMethod(copy.getClass(), name, new Class<?>[0]);
		return Objects.requireNonNull(ReflectionUtils.invokeMethod(getter, copy));
	}

	private static RuntimeException restClientException(Throwable copy, PayloadException cause) {
		Class<?> type = ClassUtils.resolveClassName(REST_CLIENT_EXCEPTION, copy.getClass().getClassLoader());
		Constructor<?> constructor = ClassUtils.getConstructorIfAvailable(type, String.class, Throwable.class);
		return (RuntimeException) BeanUtils.instantiateClass(Objects.requireNonNull(constructor), UNREADABLE, cause);
	}

}
