package dev.workhorse.internal.exceptions;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.reflect.Method;
import java.util.Base64;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.workhorse.internal.json.JsonText;
import dev.workhorse.internal.observation.Causes;
import dev.workhorse.internal.sql.StorableText;
import dev.workhorse.payload.PayloadCodec;
import org.jspecify.annotations.Nullable;

import org.springframework.core.ResolvableType;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Converts an exception to JSON and back, with its class, its causes and its
 * {@linkplain PlainData plain data}. The member {@code java} has it in Java's
 * serialization, which is the only form that every exception has. {@code type} and
 * {@code message} are for people, and {@code without} lists the classes of the members
 * that were left out.
 */
public final class StoredExceptions {

	static final int MAX_BYTES = 512 * 1024;

	private static final int MAX_MESSAGE_LENGTH = 2_000;

	/**
	 * The methods by which the response exceptions of Spring's {@code RestClient} and
	 * {@code WebClient} get the function behind {@code getResponseBodyAs}.
	 */
	private static final Set<String> BODY_READER_SETTERS = Set.of("setBodyConvertFunction", "setBodyDecodeFunction");

	private final PayloadCodec codec;

	public StoredExceptions(PayloadCodec codec) {
		this.codec = codec;
	}

	/**
	 * Write an exception, and check that it can be read.
	 * @throws IOException if no copy can be made
	 */
	public String write(Exception exception) throws IOException {
		ObjectNode json = JsonNodeFactory.instance.objectNode().put("type", exception.getClass().getName());
		ByteArrayOutputStream bytes = new ByteArrayOutputStream();
		try (ExceptionOutput out = new ExceptionOutput(bytes, this.codec)) {
			out.writeObject(exception);
			out.omittedClasses().forEach((name) -> json.withArrayProperty("without").add(name));
			json.put("message", StorableText.of(exception.getMessage(), MAX_MESSAGE_LENGTH));
		}
		catch (RuntimeException | StackOverflowError ex) {
			throw new IOException(ex);
		}
		readCopy(bytes.toByteArray());
		return json.put("java", Base64.getEncoder().encodeToString(bytes.toByteArray())).toString();
	}

	/**
	 * Make a copy of a stored exception, with the stack trace of this thread.
	 * @param onOmitted is told which members the copy lacks
	 * @throws IOException if a class is missing, or no longer fits
	 */
	public Exception read(String json, Consumer<String> onOmitted) throws IOException {
		JsonNode stored = JsonText.read(json);
		Exception copy = readCopy(Base64.getDecoder().decode(stored.path("java").asText()));
		stored.path("without").forEach((name) -> onOmitted.accept(name.asText()));
		copy.fillInStackTrace();
		Causes.of(copy).forEach(this::restoreBodyReader);
		return copy;
	}

	private Exception readCopy(byte[] bytes) throws IOException {
		try (ExceptionInput in = new ExceptionInput(bytes, this.codec)) {
			return (Exception) Objects.requireNonNull(in.readObject());
		}
		catch (ClassNotFoundException | RuntimeException | LinkageError ex) {
			throw new IOException(ex);
		}
	}

	// The core does not depend on Spring's web modules, so it calls their public methods
	// by name.
	private void restoreBodyReader(Throwable copy) {
		for (String name : BODY_READER_SETTERS) {
			Method setter = ClassUtils.getMethodIfAvailable(copy.getClass(), name, Function.class);
			Method getter = ClassUtils.getMethodIfAvailable(copy.getClass(), "getResponseBodyAsString",
					new Class<?>[0]);
			if (setter != null && getter != null) {
				String body = String.valueOf(ReflectionUtils.invokeMethod(getter, copy));
				Function<ResolvableType, @Nullable Object> reader = (type) -> readBody(body, type);
				ReflectionUtils.invokeMethod(setter, copy, reader);
			}
		}
	}

	private @Nullable Object readBody(String body, ResolvableType type) {
		if (body.isEmpty()) {
			return null;
		}
		return (type.toClass() == String.class) ? body : this.codec.read(body, type.getType());
	}

}
