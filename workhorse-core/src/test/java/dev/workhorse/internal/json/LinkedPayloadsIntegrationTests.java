package dev.workhorse.internal.json;

import java.math.BigDecimal;
import java.util.AbstractList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonIdentityInfo;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.ObjectIdGenerators;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import dev.workhorse.CoreDatabase;
import dev.workhorse.testsupport.Kind;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the checks of payloads whose objects refer to each other.
 */
@NullMarked
@Tag(Kind.EXHAUSTIVE)
class LinkedPayloadsIntegrationTests {

	/** For 256 kB, Linux may reuse the 1 MB stack of a thread that has ended. */
	private static final int SMALL_STACK = 224 * 1024;

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	@ParameterizedTest
	@MethodSource("linkedPayloads")
	void payloadIsAcceptedOnASmallStack(Object payload) throws Exception {
		// The first call loads classes, which takes more stack than the check may.
		database.queue().enqueue("link", new Price(BigDecimal.ONE));
		FutureTask<UUID> call = new FutureTask<>(() -> database.queue().enqueue("link", payload));
		new Thread(null, call, "small-stack", SMALL_STACK).start();
		assertThat(
				database.jdbc().queryForObject("select type from workhorse.job where id = ?", String.class, call.get()))
			.isEqualTo("link");
	}

	static Stream<Object> linkedPayloads() {
		Link owner = new Link();
		owner.others = List.of(owner);
		Step first = new Step();
		for (int i = 0; i < 5_000; i++) {
			Step before = new Step();
			before.next = first;
			first = before;
		}
		Step self = new Step();
		self.next = self;
		return Stream.of(self, ring(3), owner, new Route(first));
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 3 })
	void objectInACycleIsVisitedOnce(int length) {
		Link given = ring(length);
		Link copy = ring(length);
		Probe compared = Probe.in(given);
		Probe.in(copy);
		assertThat(compare(given, copy).fidelity()).isEqualTo(Fidelity.EXACT);
		assertThat(compared.reads).isOne();
	}

	@Test
	void objectIsComparedAtAnyDepth() {
		Link given = new Link();
		Link copy = new Link();
		Probe.in(extend(given, 5_000));
		extend(copy, 5_000);
		assertThat(compare(given, copy).member()).isEqualTo("Link.others");
	}

	@Test
	void sharedObjectIsComparedWithEachOfItsCopies() {
		Price shared = new Price(new BigDecimal("1.005"));
		Price rounded = new Price(new BigDecimal("1.01"));
		for (List<Price> copies : List.of(List.of(new Price(shared.amount()), rounded),
				List.of(rounded, new Price(shared.amount())))) {
			assertThat(compare(List.of(shared, shared), copies).member()).isEqualTo("Price.amount");
		}
	}

	@Test
	void sharedListIsComparedForEachFieldThatHasIt() {
		List<BigDecimal> precise = List.of(new BigDecimal("1.005"));
		assertThat(compare(new Prices(precise, precise), new Prices(List.of(precise.get(0)), List.of(BigDecimal.ONE)))
			.member()).isEqualTo("Prices.gross");
	}

	private static Finding compare(Object given, Object copy) {
		return new ChangedValue(String::valueOf, (part) -> part, false).find(given, copy, List.of());
	}

	private static Link ring(int length) {
		Link first = new Link();
		extend(first, length - 1).next = first;
		return first;
	}

	private static Link extend(Link first, int links) {
		Link last = first;
		for (int i = 0; i < links; i++) {
			last.next = new Link();
			last = last.next;
		}
		return last;
	}

	@JsonIdentityInfo(generator = ObjectIdGenerators.IntSequenceGenerator.class)
	static class Link {

		@JsonProperty
		List<Object> others = List.of();

		@JsonProperty
		@Nullable Link next;

	}

	/**
	 * With only one field, each visited value is one level deeper.
	 */
	@JsonIdentityInfo(generator = ObjectIdGenerators.IntSequenceGenerator.class)
	static class Step {

		@JsonProperty
		@Nullable Step next;

	}

	/**
	 * Its JSON is flat, however long the chain behind it is.
	 */
	record Route(@JsonSerialize(using = ToStringSerializer.class) Step first) {
	}

	record Price(BigDecimal amount) {
	}

	record Prices(List<BigDecimal> net, List<BigDecimal> gross) {
	}

	/**
	 * Counts how often its element is read.
	 */
	private static final class Probe extends AbstractList<Object> {

		private int reads;

		static Probe in(Link link) {
			Probe probe = new Probe();
			link.others = probe;
			return probe;
		}

		@Override
		public Object get(int index) {
			this.reads++;
			return "element";
		}

		@Override
		public int size() {
			return 1;
		}

	}

}
