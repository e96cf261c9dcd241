package dev.workhorse.autoconfigure.internal.payload;

import java.io.IOException;
import java.io.Writer;
import java.lang.reflect.Type;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

import dev.workhorse.autoconfigure.internal.properties.WorkhorseProperties.Mapper;
import dev.workhorse.autoconfigure.internal.storeddata.Jackson3ArrayOrder;
import dev.workhorse.payload.PayloadCodec;
import dev.workhorse.payload.PayloadException;
import dev.workhorse.payload.PayloadMember;
import dev.workhorse.payload.internal.CodecLog;
import dev.workhorse.payload.internal.UnreadMembersException;
import org.jspecify.annotations.Nullable;

import org.springframework.core.NestedExceptionUtils;

/**
 * The codec of an application that has both Jackson 2 and Jackson 3. One mapper writes
 * all JSON. That mapper also reads, unless it fails or the other mapper knows more of the
 * stored property names. If both know equally many names, each mapper's result is written
 * as JSON again, and the mapper that preserves more of the stored values is used. The
 * writing mapper loses this last comparison only if it changes the kind of a value, such
 * as a number into a string.
 */
public final class TwoMappersCodec implements PayloadCodec {

	private final CodecLog log = new CodecLog();

	private final VersionedCodec jackson2;

	private final VersionedCodec jackson3;

	private final Mapper writer;

	public TwoMappersCodec(PayloadCodec jackson2, PayloadCodec jackson3, Mapper writer) {
		this.jackson2 = new VersionedCodec(2, jackson2, new DeclaredPropertyNames(jackson2));
		this.jackson3 = new VersionedCodec(3, jackson3, new DeclaredPropertyNames(jackson3));
		this.writer = writer;
	}

	private VersionedCodec writingCodec() {
		return (this.writer == Mapper.JACKSON2) ? this.jackson2 : this.jackson3;
	}

	private VersionedCodec nonWritingCodec() {
		return (this.writer == Mapper.JACKSON2) ? this.jackson3 : this.jackson2;
	}

	@Override
	public String write(@Nullable Object value) {
		return writingCodec().codec().write(value);
	}

	@Override
	public void writeTo(@Nullable Object value, Writer target) throws IOException {
		writingCodec().codec().writeTo(value, target);
	}

	@Override
	public List<Function<Object, String>> fullerWriters() {
		return writingCodec().codec().fullerWriters();
	}

	@Override
	public List<String> writeEquivalents(Object value) {
		Set<String> forms = new LinkedHashSet<>(writingCodec().codec().writeEquivalents(value));
		try {
			// These JSON texts are used to recognize a repeated request. Also include
			// those of the other Jackson version, but only if it writes at least as many
			// values: a mapper that overlooks a property would make different requests
			// look equal.
			if (new JsonShape(nonWritingCodec().codec().write(value))
				.valueCount() >= new JsonShape(writingCodec().codec().write(value)).valueCount()) {
				forms.addAll(nonWritingCodec().codec().writeEquivalents(value));
			}
		}
		catch (PayloadException ex) {
			// Ignore the failure: if the other Jackson version cannot serialize this
			// value, it cannot have stored an equal payload that would need to be
			// recognized.
		}
		return List.copyOf(forms);
	}

	@Override
	public @Nullable Object read(String json, Type type) {
		return read(json, type, (codec) -> codec.read(json, type));
	}

	@Override
	public @Nullable Object readInOrder(String json, Type type) {
		return read(json, type, (codec) -> codec.readInOrder(json, type));
	}

	@Override
	public @Nullable Object readStrictly(String json, Type type) {
		return writingCodec().codec().readStrictly(json, type);
	}

	@Override
	public @Nullable List<PayloadMember> members(Type type) {
		return writingCodec().codec().members(type);
	}

	private @Nullable Object read(String json, Type type, Function<PayloadCodec, @Nullable Object> reader) {
		ReadOutcome own = writingCodec().read(json, type, reader);
		if (own.unknownNames() == 0 && own.missingValues() == 0) {
			return own.get();
		}
		ReadOutcome other = nonWritingCodec().read(json, type, reader);
		if (!shouldPreferOther(other, own)) {
			return own.get();
		}
		this.log.logOnce(
				"Read {} with Jackson {}, because the stored JSON does not fit the mapper that writes. "
						+ "Give all nodes the same workhorse.payload.mapper",
				type.getTypeName(), nonWritingCodec().version());
		return other.get();
	}

	private boolean shouldPreferOther(ReadOutcome other, ReadOutcome own) {
		if (own.failure() instanceof UnreadMembersException && other.failure() == null && other.knowsMoreNames(own)) {
			return true;
		}
		if (own.failure() != null && NestedExceptionUtils
			.getMostSpecificCause(own.failure()) instanceof Jackson3ArrayOrder.UnknownOrderException) {
			// Jackson 2 would read every element, but into another member.
			return false;
		}
		// If one of the two Jackson mappers could not read the JSON, prefer the second
		// mapper only if its result contains every stored value. A failure is safer than
		// an incomplete payload, because the attempt is retried.
		if (own.failure() != null || other.failure() != null) {
			return other.missingValues() == 0;
		}
		if (!own.changesKind() || other.unknownNames() != own.unknownNames()) {
			return other.knowsMoreNames(own);
		}
		return isCountedAndLower(other.missingValues(), own.missingValues());
	}

	/**
	 * Whether the first count is known (not {@code UNCOUNTED}), and lower than the
	 * second.
	 */
	private static boolean isCountedAndLower(int one, int other) {
		return one != ReadOutcome.UNCOUNTED && one < other;
	}

	/**
	 * The codec for one major version of Jackson, with the property names that it
	 * expects.
	 */
	private record VersionedCodec(int version, PayloadCodec codec, DeclaredPropertyNames names) {

		ReadOutcome read(String json, Type type, Function<PayloadCodec, @Nullable Object> reader) {
			Object value;
			try {
				value = reader.apply(this.codec);
			}
			catch (RuntimeException ex) {
				return new ReadOutcome(null, ex, this.names.undeclaredNamesIn(json, type).size(), ReadOutcome.UNCOUNTED,
						false);
			}
			try {
				String again = this.codec.write(value);
				if (again.equals(json)) {
					// Each request's read-back ends here.
					return new ReadOutcome(value, null, 0, 0, false);
				}
				JsonShape written = new JsonShape(again);
				JsonShape stored = new JsonShape(json);
				Set<String> unknown = new HashSet<>(stored.propertyNames());
				unknown.removeAll(written.propertyNames());
				if (!unknown.isEmpty()) {
					// A stored property that is missing when the value is serialized
					// again counts as unknown only if the class does not declare it. A
					// mapper may omit a declared property, as with
					// @JsonInclude(NON_NULL).
					unknown.retainAll(this.names.undeclaredNamesIn(json, type));
				}
				return new ReadOutcome(value, null, unknown.size(), stored.countValuesMissingFrom(written),
						stored.hasValueKindChangedIn(written));
			}
			catch (RuntimeException ex) {
				// The value was read, but could not be serialized again, which a
				// handler's payload type does not have to support. Use the value, without
				// counting what it has lost from the stored JSON.
				return new ReadOutcome(value, null, ReadOutcome.UNCOUNTED, ReadOutcome.UNCOUNTED, false);
			}
		}

	}

	/**
	 * The result of reading stored JSON with one mapper.
	 *
	 * @param value the value that the mapper has read
	 * @param failure the exception if reading failed
	 * @param unknownNames how many stored property names the mapper neither expects nor
	 * writes when it serializes the value again
	 * @param missingValues how many stored values are missing when the value is
	 * serialized again
	 * @param changesKind whether a stored value is serialized again as another kind, such
	 * as a string instead of a number
	 */
	private record ReadOutcome(@Nullable Object value, @Nullable RuntimeException failure, int unknownNames,
			int missingValues, boolean changesKind) {

		static final int UNCOUNTED = -1;

		boolean knowsMoreNames(ReadOutcome other) {
			return isCountedAndLower(this.unknownNames, other.unknownNames);
		}

		@Nullable Object get() {
			if (this.failure != null) {
				throw this.failure;
			}
			return this.value;
		}

	}

}
