package dev.workhorse.internal.exceptions;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InvalidClassException;
import java.io.ObjectInputFilter.FilterInfo;
import java.io.ObjectInputFilter.Status;
import java.io.ObjectStreamClass;
import java.io.Serializable;

import dev.workhorse.internal.exceptions.PlainData.AsJson;
import dev.workhorse.payload.PayloadCodec;
import org.jspecify.annotations.Nullable;

import org.springframework.core.ConfigurableObjectInputStream;
import org.springframework.util.ClassUtils;

/**
 * Reads what {@link ExceptionOutput} has written. It rebuilds only exceptions and
 * {@linkplain PlainData plain data}, within bounds of size and depth.
 */
final class ExceptionInput extends ConfigurableObjectInputStream {

	private static final int MAX_DEPTH = 100;

	private final PayloadCodec codec;

	private final PlainData plainData = new PlainData();

	private boolean readsClassName;

	/** The class whose {@code serialVersionUID} comes next in the stream. */
	private @Nullable String describedClass;

	ExceptionInput(byte[] bytes, PayloadCodec codec) throws IOException {
		super(new ByteArrayInputStream(bytes), ClassUtils.getDefaultClassLoader(), false);
		this.codec = codec;
		setObjectInputFilter(this::check);
		enableResolveObject(true);
	}

	private Status check(FilterInfo info) {
		if (info.depth() > MAX_DEPTH || info.arrayLength() > StoredExceptions.MAX_BYTES) {
			return Status.REJECTED;
		}
		Class<?> type = info.serialClass();
		if (type != null && Throwable.class.isAssignableFrom(type)) {
			this.plainData.addFieldsOf(type);
		}
		// A class that is not Serializable is only named, as by a field of type Class.
		boolean allowed = type == null || type == AsJson.class || PlainData.isSerialized(type)
				|| !Serializable.class.isAssignableFrom(type);
		return (allowed) ? Status.ALLOWED : Status.REJECTED;
	}

	@Override
	protected @Nullable Object resolveObject(Object value) throws IOException {
		if (!(value instanceof AsJson member)) {
			return value;
		}
		Class<?> type = ClassUtils.resolveClassName(member.type(), ClassUtils.getDefaultClassLoader());
		if (!this.plainData.isWrittenAsJson(type)) {
			throw new InvalidClassException(member.type(), "the exception declares no field of this class");
		}
		return this.codec.read(member.json(), type);
	}

	// A class without a serialVersionUID gets another with each new method, and few
	// exceptions declare one. Fields are matched by name, so take that of the deployed
	// class. A descriptor begins with the class's name and that number.
	@Override
	protected ObjectStreamClass readClassDescriptor() throws IOException, ClassNotFoundException {
		this.readsClassName = true;
		return super.readClassDescriptor();
	}

	@Override
	public String readUTF() throws IOException {
		String text = super.readUTF();
		this.describedClass = (this.readsClassName) ? text : null;
		this.readsClassName = false;
		return text;
	}

	@Override
	public long readLong() throws IOException {
		long stored = super.readLong();
		String name = this.describedClass;
		this.describedClass = null;
		if (name == null || name.startsWith("[")) {
			return stored;
		}
		Class<?> type = ClassUtils.resolveClassName(name, ClassUtils.getDefaultClassLoader());
		return (Throwable.class.isAssignableFrom(type)) ? ObjectStreamClass.lookup(type).getSerialVersionUID() : stored;
	}

}
