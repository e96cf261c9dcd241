package dev.workhorse.payload;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;

/**
 * Payloads that are equal for equal seeds. As a program, prints their JSON, in which the
 * order of sets depends on the JVM.
 */
public final class SampleOrders {

	static final int PRINTED = 40;

	private SampleOrders() {
	}

	public static void main(String[] args) {
		PayloadCodec codec = new Jackson2PayloadCodec();
		for (int seed = 0; seed < PRINTED; seed++) {
			System.out.println(codec.write(order(seed, new Random(-seed))));
		}
	}

	static Order order(long seed, Random shuffle) {
		Random random = new Random(seed);
		List<Parcel> parcels = new ArrayList<>();
		for (int i = random.nextInt(5); i > 0; i--) {
			parcels.add(new Parcel(shuffled(words(random), shuffle), words(random)));
		}
		OffsetDateTime at = Instant.ofEpochSecond(random.nextInt(), random.nextInt(1_000_000_000))
			.atOffset(ZoneOffset.ofTotalSeconds(900 * random.nextInt(-48, 56)));
		return new Order(Set.copyOf(words(random)), shuffled(parcels, shuffle),
				Map.of("a/b", shuffled(words(random), shuffle)), at,
				BigDecimal.valueOf(random.nextLong(), random.nextInt(6)));
	}

	private static List<String> words(Random random) {
		return random.ints(random.nextInt(7), 0, 50).mapToObj((number) -> "w\"," + number).toList();
	}

	private static <T> Set<T> shuffled(List<T> elements, Random shuffle) {
		List<T> copy = new ArrayList<>(elements);
		Collections.shuffle(copy, shuffle);
		return new LinkedHashSet<>(copy);
	}

	record Order(Set<String> tags, Set<Parcel> parcels, Map<String, Set<String>> groups, OffsetDateTime at,
			BigDecimal total) {
	}

	record Parcel(Set<String> labels, List<String> route) {
	}

}
