package dev.workhorse.payload;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

import dev.workhorse.internal.json.JsonEquivalence;
import dev.workhorse.payload.SampleOrders.Order;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;

import static org.assertj.core.api.Assertions.assertThat;

class PayloadEquivalenceTests {

	private static final PayloadCodec codec = new Jackson2PayloadCodec();

	@Property(tries = 200, seed = "1")
	void payloadArrivesAsItWasGiven(@ForAll long seed) {
		Order order = SampleOrders.order(seed, new Random(seed));
		assertThat(codec.read(codec.write(order), Order.class)).isEqualTo(order);
	}

	@Property(tries = 200, seed = "2")
	void orderOfSetsDoesNotCount(@ForAll long seed) {
		assertThat(matches(SampleOrders.order(seed, new Random(1)), SampleOrders.order(seed, new Random(2)))).isTrue();
	}

	@Property(tries = 2_000, seed = "3")
	void setsOfListsMatchExactlyIfTheyAreEqual(
			@ForAll @Size(max = 2) List<@Size(max = 2) List<@IntRange(max = 1) Integer>> one,
			@ForAll @Size(max = 2) List<@Size(max = 2) List<@IntRange(max = 1) Integer>> other) {
		assertThat(matches(new LinkedHashSet<>(one), new LinkedHashSet<>(other)))
			.isEqualTo(Set.copyOf(one).equals(Set.copyOf(other)));
		assertThat(matches(one, other)).isEqualTo(one.equals(other));
	}

	@Example
	void listNextToASetKeepsItsOrder() {
		Object payload = List.of(new TreeSet<>(Set.of(1, 2)), List.of(1, 2));
		assertThat(matches(payload, List.of(List.of(2, 1), List.of(1, 2)))).isTrue();
		assertThat(matches(payload, List.of(List.of(1, 2), List.of(2, 1)))).isFalse();
		assertThat(matches(Set.of(Set.of(1), List.of(2, 3)), List.of(List.of(1), List.of(3, 2)))).isFalse();
	}

	@Example
	void consumedValuesAreNotTakenForEmptyOnes() {
		assertThat(matches(List.of(1).iterator(), List.of())).isFalse();
		assertThat(matches(Stream.of(1), List.of())).isFalse();
	}

	private static boolean matches(Object payload, Object stored) {
		return new JsonEquivalence(codec).matches(payload, codec.write(payload), codec.write(stored));
	}

}
