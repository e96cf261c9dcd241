package dev.workhorse.autoconfigure.internal.payload;

import java.io.IOException;
import java.io.Writer;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

import dev.workhorse.autoconfigure.internal.properties.WorkhorseProperties.Mapper;
import dev.workhorse.payload.PayloadCodec;
import dev.workhorse.payload.PayloadException;
import dev.workhorse.payload.PayloadMember;
import org.jspecify.annotations.Nullable;

/**
 * The codec of an application that has both Jacksons. One of them writes, and stored JSON
 * is read by the one that wrote it. That is not recorded, but it shows when a mapper
 * writes back what it has read: the wrong one drops members or changes their kind.
 */
final class TwoMappersCodec implements PayloadCodec {

	private final PayloadCodec jackson2;

	private final PayloadCodec jackson3;

	private volatile Mapper writer;

	TwoMappersCodec(PayloadCodec jackson2, PayloadCodec jackson3, Mapper writer) {
		this.jackson2 = jackson2;
		this.jackson3 = jackson3;
		this.writer = writer;
	}

	void writeWith(Mapper writer) {
		this.writer = writer;
	}

	private PayloadCodec own() {
		return (this.writer == Mapper.JACKSON2) ? this.jackson2 : this.jackson3;
	}

	private PayloadCodec other() {
		return (this.writer == Mapper.JACKSON2) ? this.jackson3 : this.jackson2;
	}

	@Override
	public String write(@Nullable Object value) {
		return own().write(value);
	}

	@Override
	public void writeTo(@Nullable Object value, Writer target) throws IOException {
		own().writeTo(value, target);
	}

	@Override
	public List<String> writeEquivalents(Object value) {
		List<String> forms = new ArrayList<>(own().writeEquivalents(value));
		try {
			// a mapper that overlooks a property would make different requests equal
			if (new JsonShape(other().write(value)).size() >= new JsonShape(own().write(value)).size()) {
				forms.addAll(other().writeEquivalents(value));
			}
		}
		catch (PayloadException ex) {
			// the other mapper cannot have stored a value that it cannot write
		}
		return forms;
	}

	@Override
	public @Nullable Object read(String json, Type type) {
		return read(json, (codec) -> codec.read(json, type));
	}

	@Override
	public @Nullable Object readInOrder(String json, Type type) {
		return read(json, (codec) -> codec.readInOrder(json, type));
	}

	@Override
	public @Nullable Object readStrictly(String json, Type type) {
		return own().readStrictly(json, type);
	}

	@Override
	public @Nullable List<PayloadMember> members(Type type) {
		return own().members(type);
	}

	/**
	 * Return the mapper that wrote stored JSON, or {@code null} if both fit equally well.
	 */
	@Nullable Mapper writerOf(String json, Type type) {
		Function<PayloadCodec, @Nullable Object> reader = (codec) -> codec.read(json, type);
		Reading two = Reading.of(this.jackson2, json, reader);
		Reading three = Reading.of(this.jackson3, json, reader);
		if (two.isBetterThan(three)) {
			return Mapper.JACKSON2;
		}
		return (three.isBetterThan(two)) ? Mapper.JACKSON3 : null;
	}

	/**
	 * Return whether the mappers expect other names for the properties of a type.
	 */
	boolean disagreeOn(Type type) {
		return !names(this.jackson2, type).equals(names(this.jackson3, type));
	}

	private static Set<String> names(PayloadCodec codec, Type type) {
		try {
			List<PayloadMember> members = codec.members(type);
			return (members != null) ? members.stream().map(PayloadMember::name).collect(Collectors.toSet()) : Set.of();
		}
		catch (RuntimeException ex) {
			return Set.of();
		}
	}

	private @Nullable Object read(String json, Function<PayloadCodec, @Nullable Object> reader) {
		Reading own = Reading.of(own(), json, reader);
		if (own.isComplete()) {
			return own.get();
		}
		Reading other = Reading.of(other(), json, reader);
		return (other.isBetterThan(own)) ? other.get() : own.get();
	}

	/**
	 * The result of reading stored JSON with one mapper.
	 *
	 * @param value what it has read
	 * @param failure why it has read nothing
	 * @param missing how many stored values it does not write back
	 */
	private record Reading(@Nullable Object value, @Nullable RuntimeException failure, int missing) {

		private static final int UNKNOWN = -1;

		static Reading of(PayloadCodec codec, String json, Function<PayloadCodec, @Nullable Object> reader) {
			Object value;
			try {
				value = reader.apply(codec);
			}
			catch (RuntimeException ex) {
				return new Reading(null, ex, UNKNOWN);
			}
			try {
				int missing = new JsonShape(json).missingFrom(new JsonShape(codec.write(value)));
				return new Reading(value, null, missing);
			}
			catch (RuntimeException ex) {
				// a handler's type need not be writable
				return new Reading(value, null, UNKNOWN);
			}
		}

		boolean isComplete() {
			return this.missing == 0;
		}

		// A failed attempt is retried, so only a complete reading beats a failure.
		boolean isBetterThan(Reading other) {
			return (other.failure != null) ? isComplete() : this.missing != UNKNOWN && this.missing < other.missing;
		}

		@Nullable Object get() {
			if (this.failure != null) {
				throw this.failure;
			}
			return this.value;
		}

	}

}
