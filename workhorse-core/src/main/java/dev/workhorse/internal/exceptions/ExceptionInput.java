package dev.workhorse.internal.exceptions;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InvalidClassException;
import java.io.ObjectInputFilter.FilterInfo;
import java.io.ObjectInputFilter.Status;
import java.io.ObjectStreamClass;
import java.io.Serializable;
import java.util.HashSet;
import java.util.Set;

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

	/** Classes of which the stream cannot create instances. */
	private final Set<Class<?>> onlyNamed = new HashSet<>();

	/** The class of the replacement that the filter is asked about next. */
	private @Nullable Class<?> replacementClass;

	private boolean readsClassName;

	/** The class whose {@code serialVersionUID} comes next in the stream. */
	private @Nullable String describedClass;

	/** The class whose flags come next in the stream. */
	private @Nullable Class<?> flaggedClass;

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
		boolean allowed = type == null || type == this.replacementClass || isRebuilt(type)
				|| !Serializable.class.isAssignableFrom(type) || this.onlyNamed.contains(type);
		this.replacementClass = null;
		return (allowed) ? Status.ALLOWED : Status.REJECTED;
	}

	private static boolean isRebuilt(Class<?> type) {
		return PlainData.isSerialized(type) || PlainData.isStandIn(type);
	}

	@Override
	@SuppressWarnings("ReferenceEquality")
	protected @Nullable Object resolveObject(Object value) throws IOException {
		Object replacement = replace(value);
		this.replacementClass = (replacement != null && replacement != value) ? replacement.getClass() : null;
		return replacement;
	}

	private @Nullable Object replace(Object value) throws IOException {
		if (value instanceof StandIn standIn) {
			return standIn.restore();
		}
		if (!(value instanceof AsJson member)) {
			return SpringWeb.toConstant(value);
		}
		Class<?> type = ClassUtils.resolveClassName(member.type(), ClassUtils.getDefaultClassLoader());
		if (!this.plainData.isWrittenAsJson(type)) {
			throw new InvalidClassException(member.type(), "the exception declares no field of this class");
		}
		return this.codec.read(member.json(), type);
	}

	// A class without a serialVersionUID gets another with each new method, and few
	// exceptions declare one. Fields are matched by name, so take that of the deployed
	// class. A descriptor begins with the class's name, that number and its flags.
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
		this.flaggedClass = type;
		return (Throwable.class.isAssignableFrom(type)) ? ObjectStreamClass.lookup(type).getSerialVersionUID() : stored;
	}

	// A field of type Class may name any class, such as a Serializable entity, and the
	// filter cannot tell that from an instance. Without its flags, a descriptor says that
	// the class is not Serializable, so the stream refuses to create an instance.
	@Override
	public byte readByte() throws IOException {
		byte stored = super.readByte();
		Class<?> type = this.flaggedClass;
		this.flaggedClass = null;
		if (type == null || isRebuilt(type)) {
			return stored;
		}
		this.onlyNamed.add(type);
		return 0;
	}

}
