package dev.workhorse.internal.worker.call;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Stream;

import dev.workhorse.CoreDatabase;
import dev.workhorse.InvalidRequestException;
import dev.workhorse.RetryPolicy;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.PermanentFailureException;
import dev.workhorse.internal.worker.Nodes;
import dev.workhorse.operations.JobState;
import dev.workhorse.payload.PayloadException;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A result that cannot be stored makes its job a dead letter at once.
 */
@Tag(Kind.EXHAUSTIVE)
class ResultJsonIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	@AutoClose
	private final Nodes nodes = new Nodes(database);

	static Stream<Arguments> entities() {
		return Stream.of(false, true)
			.flatMap((batch) -> Stream.of(
					Arguments.of(batch, InvalidRequestException.class, (Supplier<?>) () -> "x".repeat(2_000)),
					Arguments.of(batch, InvalidRequestException.class, (Supplier<?>) () -> "a\0b"),
					Arguments.of(batch, PayloadException.class, (Supplier<?>) () -> new Detached(List.of())),
					Arguments.of(batch, InvalidRequestException.class, (Supplier<?>) Order::withALine)));
	}

	@ParameterizedTest
	@MethodSource("entities")
	void handlerRunsOnceAndSucceedsWhenItReturnsAnId(boolean batch, Class<?> error, Supplier<?> entity) {
		String type = database.unique("type");
		AtomicReference<Object> result = new AtomicReference<>(entity.get());
		AtomicInteger calls = new AtomicInteger();
		Supplier<Object> work = () -> {
			calls.incrementAndGet();
			return result.get();
		};
		HandlerDefinition handler = (batch)
				? HandlerDefinition.ofBatch(type, String.class, 2, (items) -> items.get(0).succeed(work.get()))
				: HandlerDefinition.of(type, String.class, (payload, job) -> work.get());
		Workhorse node = this.nodes.start((builder) -> builder.manual()
			.maxPayloadBytes(1_024)
			.handler(handler.maxAttempts(3).retryPolicy(RetryPolicy.fixed(Duration.ofMinutes(1)))));
		UUID job = node.queue().enqueue(type, "x");
		node.run(job);
		assertThat(calls).hasValue(1);
		assertThat(this.nodes.job(job).state()).isEqualTo(JobState.FAILED);
		assertThat(this.nodes.job(job).errors()).singleElement().satisfies((stored) -> {
			assertThat(stored.type()).isEqualTo(PermanentFailureException.class.getName());
			assertThat(stored.message()).contains("its result cannot be stored", "such as an id");
			assertThat(stored.stack()).contains(error.getName());
		});
		result.set(7);
		job = node.queue().enqueue(type, "x");
		node.run(job);
		assertThat(this.nodes.job(job).state()).isEqualTo(JobState.SUCCEEDED);
	}

	record Detached(List<String> lines) {

		@Override
		public List<String> lines() {
			throw new IllegalStateException("no session");
		}

	}

	record Order(List<Line> lines) {

		static Order withALine() {
			Order order = new Order(new ArrayList<>());
			order.lines().add(new Line(order));
			return order;
		}

	}

	record Line(Order order) {
	}

}
