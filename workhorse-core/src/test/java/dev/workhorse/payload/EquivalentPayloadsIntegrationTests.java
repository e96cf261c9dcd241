package dev.workhorse.payload;

import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.util.RawValue;
import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueIdempotencyConflictException;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueOutcome;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.EnqueueResult;
import dev.workhorse.Queue;
import dev.workhorse.testsupport.ChildJvm;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Repeats whose JSON differs from the stored one. A {@link RawValue} from a plain mapper
 * stands for a node of an earlier release, which compares only the JSON.
 */
class EquivalentPayloadsIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	private final Queue queue = database.queue();

	private final EnqueueOptions once = EnqueueOptions.idempotencyKey(database.unique("key"));

	@Test
	@Tag(Kind.PROCESS)
	void requestsOfAnotherJvmAreReplayed() {
		try (ChildJvm other = ChildJvm.of(SampleOrders.class).start()) {
			assertThat(other.exitCode()).isZero();
			List<String> written = other.lines().stream().filter((line) -> line.startsWith("{")).toList();
			for (int seed = 0; seed < SampleOrders.PRINTED; seed++) {
				EnqueueOptions options = EnqueueOptions.idempotencyKey("seed " + seed);
				UUID job = this.queue.enqueue("order", new RawValue(written.get(seed)), options);
				assertThat(this.queue.enqueue("order", SampleOrders.order(seed, new Random(seed)), options))
					.isEqualTo(job);
			}
		}
	}

	@Test
	void setIsStoredAsEarlierReleasesWriteIt() throws IOException {
		Set<String> set = new LinkedHashSet<>(List.of("c", "a", "b"));
		UUID job = this.queue.enqueue("tags", set, this.once);
		assertThat(this.queue.enqueue("tags", released(set), this.once)).isEqualTo(job);
		assertConflict("tags", Set.of("a", "b", "d"));
		assertConflict("tags", List.of("a", "b", "c"));
	}

	@Test
	void equalSetsInOneBatchAreOneJob() {
		assertThat(
				this.queue.enqueueAll(List.of(new EnqueueRequest("tags", new LinkedHashSet<>(List.of(1, 2)), this.once),
						new EnqueueRequest("tags", new LinkedHashSet<>(List.of(2, 1)), this.once))))
			.extracting(EnqueueResult::outcome)
			.containsExactly(EnqueueOutcome.ACCEPTED, EnqueueOutcome.REPLAYED);
	}

	@Test
	void listThatWasStoredWithoutTypesIsReplayed() throws IOException {
		UUID job = this.queue.enqueue("draw", released(List.of(new Circle(1))), this.once);
		assertThat(database.payload(job)).doesNotContain("kind");
		assertThat(this.queue.enqueue("draw", List.of(new Circle(1)), this.once)).isEqualTo(job);
		assertConflict("draw", List.of(new Circle(2)));
	}

	@Test
	void listOfOtherSubtypesIsAnotherRequest() {
		this.queue.enqueue("draw", List.of(new Circle(1)), this.once);
		assertConflict("draw", List.of(new Square(1)));
	}

	private void assertConflict(String type, Object payload) {
		assertThatExceptionOfType(EnqueueIdempotencyConflictException.class)
			.isThrownBy(() -> this.queue.enqueue(type, payload, this.once));
	}

	private static RawValue released(Object payload) throws IOException {
		return new RawValue(new ObjectMapper().writeValueAsString(payload));
	}

	@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
	@JsonSubTypes({ @JsonSubTypes.Type(value = Circle.class, name = "circle"),
			@JsonSubTypes.Type(value = Square.class, name = "square") })
	sealed interface Shape {

	}

	record Circle(int size) implements Shape {
	}

	record Square(int size) implements Shape {
	}

}
