package dev.workhorse.internal.exceptions;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

import dev.workhorse.internal.exceptions.PlainData.AsJson;
import dev.workhorse.internal.json.BoundedJson;
import dev.workhorse.internal.json.ReadBack;
import dev.workhorse.payload.PayloadCodec;
import org.jspecify.annotations.Nullable;

/**
 * Serializes an exception with its {@linkplain PlainData plain data}, and without stack
 * traces. Any other member, such as a connection or a request with its credentials,
 * becomes {@code null}.
 */
final class ExceptionOutput extends ObjectOutputStream {

	/** Reactor adds this suppressed exception, whose message needs its other members. */
	private static final String REACTOR_TRACE = "reactor.core.publisher.FluxOnAssembly$OnAssemblyException";

	private final PayloadCodec codec;

	private final PlainData plainData = new PlainData();

	private final Set<String> omitted = new TreeSet<>();

	private final Set<Object> requestHeaders = Collections.newSetFromMap(new IdentityHashMap<>());

	private final List<Throwable> exceptions = new ArrayList<>();

	private boolean skipsCauses;

	private int violations;

	ExceptionOutput(OutputStream bytes, PayloadCodec codec) throws IOException {
		super(new Bounded(bytes));
		this.codec = codec;
		enableReplaceObject(true);
	}

	Set<String> omitted() {
		return this.omitted;
	}

	/**
	 * The exceptions that have been written.
	 */
	List<Throwable> exceptions() {
		return this.exceptions;
	}

	/**
	 * Write only an exception's own members, to see what they lose.
	 */
	void writeWithoutCauses(Throwable exception) throws IOException {
		this.skipsCauses = true;
		writeObject(exception);
	}

	@Override
	protected @Nullable Object replaceObject(Object value) {
		if (value instanceof StackTraceElement[]) {
			return new StackTraceElement[0];
		}
		if (value instanceof Throwable exception) {
			return (this.skipsCauses && !this.exceptions.isEmpty()) ? null : replaceException(exception);
		}
		if (this.requestHeaders.contains(value)) {
			this.omitted.add("request headers");
			return null;
		}
		if (PlainData.isSerialized(value.getClass()) || PlainData.isStandIn(value.getClass())) {
			return value;
		}
		if (value instanceof Charset charset) {
			return new StandIn.OfCharset(charset.name());
		}
		if (Violation.isOne(value)) {
			this.omitted.add(Violation.OMITTED);
			return Violation.of(value, this.violations++);
		}
		// Kotlin and others have collections of their own.
		if (value instanceof Map<?, ?> map) {
			return new LinkedHashMap<>(map);
		}
		if (value instanceof Collection<?> values) {
			return (values instanceof Set) ? new LinkedHashSet<>(values) : new ArrayList<>(values);
		}
		return (this.plainData.isWrittenAsJson(value.getClass())) ? toJsonOrOmit(value) : omit(value);
	}

	private Throwable replaceException(Throwable exception) {
		if (exception.getClass().getName().equals(REACTOR_TRACE)) {
			return new Exception(exception.getMessage());
		}
		if (exception.getClass() == NullPointerException.class && exception.getCause() == null) {
			// The JVM computes its message from the stack, which is not stored.
			return new NullPointerException(exception.getMessage());
		}
		this.exceptions.add(exception);
		this.plainData.addFieldsOf(exception.getClass());
		Object headers = SpringWeb.requestHeaders(exception);
		if (headers != null) {
			this.requestHeaders.add(headers);
		}
		return exception;
	}

	private @Nullable AsJson toJsonOrOmit(Object value) {
		try {
			String written = BoundedJson.of(this.codec, "exception", value, StoredExceptions.MAX_BYTES);
			String json = new ReadBack(this.codec).exactJson(value, written, value.getClass(), () -> false);
			this.codec.read(json, value.getClass());
			return new AsJson(value.getClass().getName(), json);
		}
		catch (RuntimeException ex) {
			// A record is plain data, so a copy without it would be wrong.
			if (value instanceof Record) {
				throw ex;
			}
			return omit(value);
		}
	}

	private @Nullable AsJson omit(Object value) {
		this.omitted.add(value.getClass().getName());
		return null;
	}

	private static final class Bounded extends FilterOutputStream {

		private int size;

		Bounded(OutputStream bytes) {
			super(bytes);
		}

		@Override
		public void write(int value) throws IOException {
			write(new byte[] { (byte) value }, 0, 1);
		}

		@Override
		public void write(byte[] bytes, int offset, int length) throws IOException {
			if (length > StoredExceptions.MAX_BYTES - this.size) {
				throw new IOException("The exception is larger than 512 KiB");
			}
			this.size += length;
			this.out.write(bytes, offset, length);
		}

	}

}
