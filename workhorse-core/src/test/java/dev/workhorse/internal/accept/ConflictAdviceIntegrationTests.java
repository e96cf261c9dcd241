package dev.workhorse.internal.accept;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.BiFunction;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueIdempotencyConflictException;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.Idempotency;
import dev.workhorse.Queue;
import dev.workhorse.Throttle;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

/**
 * A conflict that the caller's own code has caused names its cure.
 */
class ConflictAdviceIntegrationTests {

	private static final Instant NOON = Instant.parse("2030-01-01T12:00:00Z");

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	private final Queue queue = database.queue();

	@Test
	void keyOfAnotherTypeOrModeNeedsAScope() {
		String key = database.unique("order");
		this.queue.enqueue("ship", 1, EnqueueOptions.idempotencyKey(key));
		assertThat(conflict(() -> this.queue.enqueue("bill", 2, EnqueueOptions.idempotencyKey(key))))
			.hasMessageContainingAll("type", "give each use its own scope");
		assertThat(conflict(
				() -> this.queue.enqueue("ship", 1, EnqueueOptions.throttle(Throttle.key(key, Duration.ofHours(1))))))
			.hasMessageContaining("give each use its own scope");
	}

	@Test
	void generatedValueBelongsInTheHandler() {
		long now = System.currentTimeMillis();
		for (List<?> values : List.of(List.of(NOON, NOON.plusSeconds(1)), List.of(now - 5, now),
				List.of(now / 1000 - 5, now / 1000), List.of(new UUID(1, 1), new UUID(1, 2)))) {
			assertThat(conflict(Map.of("id", 1, "a/b", values.get(0)), Map.of("id", 1, "a/b", values.get(1))))
				.hasMessageContainingAll("/a~1b", "generate it in the handler")
				.hasMessageNotContaining(values.get(1).toString());
		}
	}

	@Test
	void runAtFromTheCurrentTimeShouldBeADelay() {
		String key = database.unique("order");
		this.queue.enqueue("ship", 1, EnqueueOptions.idempotencyKey(key).runAt(NOON));
		assertThat(conflict(
				() -> this.queue.enqueue("ship", 1, EnqueueOptions.idempotencyKey(key).runAt(NOON.plusSeconds(1)))))
			.hasMessageContaining("use delay");
	}

	@Test
	void newPropertyIsCuredByItsAdvice() {
		EnqueueOptions once = EnqueueOptions.idempotencyKey(database.unique("order"));
		UUID job = this.queue.enqueue("ship", Map.of("id", 1), once);
		assertThat(conflict(() -> this.queue.enqueue("ship", new Extended(1, null), once)))
			.hasMessageContainingAll("/carrier", "@JsonInclude(NON_NULL)");
		assertThat(this.queue.enqueue("ship", new Cured(1, null), once)).isEqualTo(job);
	}

	@Test
	void removedPropertyShouldStillBeWritten() {
		assertThat(conflict(new Extended(1, "post"), Map.of("id", 1))).hasMessageContaining("keep writing it");
	}

	@Test
	void memberOfAGroupKeepsTheAdvice() {
		EnqueueOptions once = EnqueueOptions.idempotencyKey(database.unique("order"));
		this.queue.enqueue("ship", 1, once);
		EnqueueIdempotencyConflictException conflict = conflict(() -> database.builder()
			.build()
			.workflows()
			.enqueueGroup(new EnqueueRequest("report", 1), List.of(new EnqueueRequest("bill", 1, once))));
		assertThat(conflict).hasMessageContainingAll("Request 0 ", "its own scope");
	}

	@Test
	void delayFromTheCurrentTimeShouldBeARunAt() {
		Instant now = NOON.minus(Duration.ofHours(1));
		EnqueueOptions.Schedulable once = EnqueueOptions.idempotencyKey(database.unique("order"));
		this.queue.enqueue("ship", 1, once.delay(Duration.between(now, NOON)));
		assertThat(conflict(
				() -> this.queue.enqueue("ship", 1, once.delay(Duration.between(now.plusNanos(7_654_321), NOON)))))
			.hasMessageContaining("pass the due time to runAt");
		EnqueueOptions.Schedulable cured = EnqueueOptions.idempotencyKey(database.unique("order"));
		assertThat(this.queue.enqueue("ship", 1, cured.runAt(NOON)))
			.isEqualTo(this.queue.enqueue("ship", 1, cured.runAt(NOON)));
	}

	@Test
	void delayThatHasRunOutSinceTheFirstRequestShouldBeARunAt() {
		EnqueueOptions.Schedulable once = EnqueueOptions.idempotencyKey(database.unique("order"));
		this.queue.enqueue("ship", 1, once.delay(Duration.ofMillis(123)));
		assertThat(conflict(() -> this.queue.enqueue("ship", 1, once.delay(Duration.ofMillis(-456)))))
			.hasMessageContaining("pass the due time to runAt");
	}

	@Test
	void lengthFromTheCurrentTimeShouldBeConstant() {
		Duration hour = Duration.ofHours(1);
		List<BiFunction<String, Duration, EnqueueOptions>> uses = List.of(
				(key, length) -> EnqueueOptions.idempotency(Idempotency.key(key).ttl(length)),
				(key, length) -> EnqueueOptions.throttle(Throttle.key(key, length)),
				(key, length) -> EnqueueOptions.idempotencyKey(key).executionTimeout(length));
		for (BiFunction<String, Duration, EnqueueOptions> use : uses) {
			String key = database.unique("order");
			this.queue.enqueue("ship", 1, use.apply(key, hour.minusNanos(7_654_321)));
			assertThat(conflict(() -> this.queue.enqueue("ship", 1, use.apply(key, hour.minusSeconds(1)))))
				.hasMessageContaining("use a constant");
			String cured = database.unique("order");
			assertThat(this.queue.enqueue("ship", 1, use.apply(cured, hour)))
				.isEqualTo(this.queue.enqueue("ship", 1, use.apply(cured, hour)));
		}
	}

	@Test
	void delayThatDiffersOnPurposeGetsNoAdvice() {
		EnqueueOptions.Schedulable once = EnqueueOptions.idempotencyKey(database.unique("order"));
		this.queue.enqueue("ship", 1, once.delay(Duration.ofHours(1)));
		assertThat(conflict(() -> this.queue.enqueue("ship", 1, once.delay(Duration.ofHours(2)))).advice()).isNull();
		assertThat(conflict(() -> this.queue.enqueue("ship", 1, once)).advice()).isNull();
	}

	@Test
	void requestThatReallyDiffersGetsNoAdvice() {
		assertThat(conflict(Map.of("cents", 1), Map.of("cents", 2)).advice()).isNull();
		assertThat(conflict(List.of(1), List.of(1, 2)).advice()).isNull();
		assertThat(conflict(Map.of("cents", 1, "at", NOON), Map.of("cents", 2, "at", NOON.plusSeconds(1))).advice())
			.isNull();
		String longName = "n".repeat(60_000);
		assertThat(conflict(Map.of(longName, 1), Map.of(longName, 2)).advice()).isNull();
	}

	private EnqueueIdempotencyConflictException conflict(Object first, Object second) {
		EnqueueOptions once = EnqueueOptions.idempotencyKey(database.unique("order"));
		this.queue.enqueue("ship", first, once);
		return conflict(() -> this.queue.enqueue("ship", second, once));
	}

	private static EnqueueIdempotencyConflictException conflict(Runnable request) {
		return catchThrowableOfType(EnqueueIdempotencyConflictException.class, request::run);
	}

	record Extended(int id, String carrier) {
	}

	record Cured(int id, @JsonInclude(Include.NON_NULL) String carrier) {
	}

}
