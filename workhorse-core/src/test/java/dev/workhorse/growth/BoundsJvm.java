package dev.workhorse.growth;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonValue;
import com.zaxxer.hikari.HikariDataSource;
import dev.workhorse.EnqueueIdempotencyConflictException;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.Idempotency;
import dev.workhorse.Queue;
import dev.workhorse.RetryPolicy;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.json.HeapShare;
import dev.workhorse.internal.json.ReadBack;
import dev.workhorse.operations.Audit;
import dev.workhorse.payload.Jackson2PayloadCodec;
import dev.workhorse.recurring.Recurrence;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Polling;

import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Goes up to each bound and past it. Throws if the outcome is wrong.
 */
public final class BoundsJvm {

	private static final int MIB = 1024 * 1024;

	/**
	 * Nearly 1 MiB of JSON. One character beyond Latin-1 doubles its size on the heap.
	 */
	private static final String LARGE = "€" + "x".repeat(MIB - 10);

	/** 200 GiB of JSON: only a refusal that stops the codec ever returns. */
	private static final List<String> ENDLESS = Collections.nCopies(200 * 1024, LARGE);

	private final HikariDataSource pool = new HikariDataSource();

	private final Workhorse client;

	private BoundsJvm(String url) {
		this.pool.setJdbcUrl(url);
		this.client = Workhorse.builder(this.pool).build();
	}

	public static void main(String[] args) {
		BoundsJvm jvm = new BoundsJvm(args[0]);
		jvm.requests();
		jvm.concurrentCalls();
		jvm.concurrentCopies();
		jvm.batches();
		jvm.results();
		jvm.steps();
		jvm.recurring();
		// a node without handlers, never stopped, must let the JVM exit
		jvm.client.start();
	}

	private void requests() {
		Queue queue = this.client.queue();
		assertThatIllegalArgumentException().isThrownBy(() -> queue.enqueue("stored", ENDLESS))
			.withMessageContaining("'payload' must be at most 1,048,576 bytes");
		assertThatIllegalArgumentException().isThrownBy(() -> this.client.conductor().emit("noted", ENDLESS))
			.withMessageContaining("'payload' must be at most 1,048,576 bytes");
		assertThatIllegalArgumentException().isThrownBy(() -> queue.enqueueAll(batch(1_000, LARGE)))
			.withMessageContaining("batches of at most %,d bytes".formatted(HeapShare.MAX_API_CALL_BYTES));
		int fitting = HeapShare.MAX_API_CALL_BYTES / MIB;
		Set<Integer> written = new HashSet<>();
		List<EnqueueRequest> counted = IntStream.range(0, 100)
			.mapToObj((i) -> new EnqueueRequest("stored", new Counted(i, written),
					EnqueueOptions.idempotencyKey("key-" + i)))
			.toList();
		assertThatIllegalArgumentException().isThrownBy(() -> queue.enqueueAll(counted));
		assertThat(written).hasSize(fitting + 1);
		assertThat(queue.enqueueAll(batch(fitting, LARGE))).hasSize(fitting);
		assertThatExceptionOfType(EnqueueIdempotencyConflictException.class)
			.isThrownBy(() -> queue.enqueueAll(batch(fitting, "small")));
	}

	private void concurrentCalls() {
		Queue queue = this.client.queue();
		List<EnqueueRequest> batch = Collections.nCopies(HeapShare.MAX_API_CALL_BYTES / MIB,
				new EnqueueRequest("stored", LARGE, EnqueueOptions.defaults()));
		List<Runnable> calls = new ArrayList<>();
		calls.addAll(Collections.nCopies(4, () -> queue.enqueueAll(batch)));
		calls.addAll(Collections.nCopies(8, () -> queue.enqueue("stored", LARGE)));
		calls.stream()
			.map((call) -> CompletableFuture.runAsync(call, (task) -> new Thread(task).start()))
			.toList()
			.forEach(CompletableFuture::join);
	}

	// Each payload is read back into 90,000 maps, which take 20 times its JSON.
	private void concurrentCopies() {
		List<Map<String, Integer>> rows = Collections.nCopies(90_000, Map.of("a", 1_000));
		ReadBack readBack = new ReadBack(new Jackson2PayloadCodec());
		String json = new Jackson2PayloadCodec().write(rows);
		Runnable request = () -> this.client.queue().enqueue("stored", rows);
		Runnable result = () -> assertThat(readBack.closestForm(rows, json).lost()).isNull();
		for (Runnable call : List.of(request, result)) {
			Collections.nCopies(16, call)
				.stream()
				.map((each) -> CompletableFuture.runAsync(each, (task) -> new Thread(task).start()))
				.toList()
				.forEach(CompletableFuture::join);
		}
	}

	private static List<EnqueueRequest> batch(int size, Object payload) {
		return IntStream.range(0, size)
			.mapToObj((i) -> new EnqueueRequest("stored", payload,
					EnqueueOptions.idempotency(Idempotency.key("key-" + i))))
			.toList();
	}

	private void results() {
		// quick jobs first, after which the large ones are claimed ahead
		this.client.queue()
			.enqueueAll(Collections.nCopies(500, new EnqueueRequest("result", false, EnqueueOptions.defaults())));
		this.client.queue()
			.enqueueAll(Collections.nCopies(150, new EnqueueRequest("result", true, EnqueueOptions.defaults())));
		run(650, HandlerDefinition.of("result", Boolean.class, (large, job) -> (large) ? LARGE : null));
	}

	private void batches() {
		enqueueNumbers("batch", 130);
		run(130, HandlerDefinition.ofBatch("batch", Integer.class, 130, (items) -> {
			assertThatIllegalArgumentException().isThrownBy(() -> items.get(0).context().progress(LARGE))
				.withMessageContaining("in a batch of 130 jobs");
			items.forEach((item) -> item.succeed(LARGE));
		}));
		enqueueNumbers("transaction", 6);
		List<Integer> sizes = new CopyOnWriteArrayList<>();
		run(6, List.of("succeeded 1", "succeeded 2"),
				HandlerDefinition.ofBatch("transaction", Integer.class, 100, (items) -> {
					sizes.add(items.size());
					items.forEach((item) -> item.succeed(LARGE));
				}).inTransaction().retryPolicy(RetryPolicy.fixed(Duration.ofMillis(1))));
		assertThat(sizes.subList(1, sizes.size())).allMatch((size) -> size <= 2);
	}

	private void enqueueNumbers(String type, int count) {
		this.client.queue()
			.enqueueAll(IntStream.range(0, count)
				.mapToObj((i) -> new EnqueueRequest(type, i, EnqueueOptions.defaults()))
				.toList());
	}

	private void steps() {
		this.client.queue().enqueue("parent", "x", EnqueueOptions.defaults().maxAttempts(1));
		run(1, HandlerDefinition.of("parent", String.class, (payload, job) -> {
			job.invokeChild("child", "child", "x");
			for (int i = 0; i < 90; i++) {
				String value = i + LARGE;
				assertThat(value.equals(job.checkpoint("step-" + i, String.class, () -> value))).isTrue();
			}
			job.sleep("replay", Duration.ofMillis(1));
			assertThat(job.awaitAll(Collections.nCopies(HeapShare.MAX_CHILD_RESULT_BYTES / MIB, "child"), String.class))
				.isNotEmpty()
				.allMatch(LARGE::equals);
			assertThatIllegalArgumentException()
				.isThrownBy(() -> job.awaitAll(Collections.nCopies(60, "child"), String.class))
				.withMessageContaining("at most %,d bytes".formatted(HeapShare.MAX_CHILD_RESULT_BYTES));
			assertThatIllegalArgumentException().isThrownBy(() -> job.progress(ENDLESS))
				.withMessageContaining("'progress' must be at most");
			return null;
		}), HandlerDefinition.of("child", String.class, (payload, job) -> LARGE));
	}

	private void recurring() {
		for (int i = 0; i < 50; i++) {
			this.client.recurringJobs().put("report-" + i, "report", LARGE, Recurrence.every(Duration.ofDays(1)));
			this.client.recurringJobs().runNow("report-" + i, new Audit("test", "all at once"));
		}
		run(50, HandlerDefinition.of("report", String.class, (payload, job) -> null));
	}

	/**
	 * Work until this many jobs of the first handler have succeeded at their first
	 * attempt.
	 */
	private void run(int jobs, HandlerDefinition... handlers) {
		run(jobs, List.of("succeeded 1"), handlers);
	}

	private void run(int jobs, List<String> expected, HandlerDefinition... handlers) {
		Workhorse worker = Workhorse.builder(this.pool).handlers(() -> List.of(handlers)).build();
		worker.start();
		try {
			List<String> outcomes = Polling.await().until(() -> new JdbcTemplate(this.pool).queryForList("""
					select concat_ws(' ', state, attempt, error)
					from workhorse.job_outcome
					join workhorse.job on id = job_id
					where type = ?
					""", String.class, handlers[0].type()), (found) -> found.size() >= jobs);
			assertThat(outcomes).hasSameElementsAs(expected);
		}
		finally {
			worker.stop(Duration.ZERO);
		}
	}

	record Counted(@JsonIgnore int number, @JsonIgnore Set<Integer> written) {

		@JsonValue
		String json() {
			this.written.add(this.number);
			return LARGE;
		}

	}

}
