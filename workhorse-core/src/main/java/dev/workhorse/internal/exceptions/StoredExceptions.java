package dev.workhorse.internal.exceptions;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.workhorse.internal.json.JsonText;
import dev.workhorse.internal.observation.Causes;
import dev.workhorse.internal.sql.StorableText;
import dev.workhorse.payload.PayloadCodec;

/**
 * Converts an exception to JSON and back, with its class, its causes and its
 * {@linkplain PlainData plain data}. The member {@code java} has it in Java's
 * serialization, which is the only form that every exception has. {@code type} and
 * {@code message} are for people, and {@code without} names the members that were left
 * out.
 */
public final class StoredExceptions {

	static final int MAX_BYTES = 512 * 1024;

	private static final int MAX_MESSAGE_LENGTH = 2_000;

	/**
	 * The packages whose exceptions may lose members, such as a request or an entity. The
	 * manual lists what they lose.
	 */
	private static final List<String> KNOWN_LIBRARIES = List.of("com.fasterxml.jackson.", "feign.",
			"jakarta.persistence.", "jakarta.validation.", "org.hibernate.", "org.springframework.", "tools.jackson.");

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
			out.flush();
			for (Throwable each : out.exceptions()) {
				requireAllMembers(each);
			}
			Set<String> omitted = new TreeSet<>(out.omitted());
			findChangedMessages(exception, readCopy(bytes.toByteArray()), omitted);
			omitted.forEach((name) -> json.withArrayProperty("without").add(name));
			json.put("message", StorableText.of(exception.getMessage(), MAX_MESSAGE_LENGTH));
		}
		catch (RuntimeException | StackOverflowError ex) {
			throw new IOException(ex);
		}
		return json.put("java", Base64.getEncoder().encodeToString(bytes.toByteArray())).toString();
	}

	// A handler that reads a missing member would take another path than in its first
	// run.
	private void requireAllMembers(Throwable exception) throws IOException {
		String name = exception.getClass().getName();
		if (KNOWN_LIBRARIES.stream().anyMatch(name::startsWith)) {
			return;
		}
		try (ExceptionOutput out = new ExceptionOutput(OutputStream.nullOutputStream(), this.codec)) {
			out.writeWithoutCauses(exception);
			if (!out.omitted().isEmpty()) {
				throw new IOException(
						"A copy of %s would lack its %s".formatted(name, String.join(", ", out.omitted())));
			}
		}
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
		copy.setStackTrace(Thread.currentThread().getStackTrace());
		return copy;
	}

	private Exception readCopy(byte[] bytes) throws IOException {
		try (ExceptionInput in = new ExceptionInput(bytes, this.codec)) {
			Exception copy = (Exception) Objects.requireNonNull(in.readObject());
			Causes.of(copy).forEach((cause) -> SpringWeb.restoreBodyReader(cause, this.codec));
			return copy;
		}
		catch (ClassNotFoundException | RuntimeException | LinkageError ex) {
			throw new IOException(ex);
		}
	}

	/**
	 * Name each message that is computed from something that the copy lacks.
	 */
	private static void findChangedMessages(Exception exception, Exception copy, Set<String> omitted) {
		List<Throwable> originals = Causes.of(exception);
		List<Throwable> copies = Causes.of(copy);
		for (int i = 0; i < Math.min(originals.size(), copies.size()); i++) {
			Throwable original = originals.get(i);
			Throwable copied = copies.get(i);
			if (!Objects.equals(original.getMessage(), copied.getMessage())) {
				omitted.add("exact message of " + original.getClass().getName());
			}
		}
	}

}
