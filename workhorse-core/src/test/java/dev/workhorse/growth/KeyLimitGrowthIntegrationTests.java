package dev.workhorse.growth;

import java.time.Duration;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.internal.worker.FrozenClock;
import dev.workhorse.runtime.WorkhorseBuilder;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Claims and polls cost about the same, however many keys have limits of their own. The
 * index of many plans has two more levels, which each lookup reads.
 */
@Tag(Kind.COST)
class KeyLimitGrowthIntegrationTests extends AbstractGrowthTests {

	private static final int FEW = 100;

	private static final int MANY = 100_000;

	@AfterEach
	void removePlans() {
		sql("truncate workhorse.key_limit");
	}

	@ParameterizedTest
	@CsvSource({ "1, false", "1, true", "20, false", "20, true" })
	void claimReadsOnlyThePlansOfItsKeys(int keys, boolean withRate) {
		long few = withPlans("default", FEW, withRate, () -> blocksOfAClaim(keys));
		long many = withPlans("default", MANY, withRate, () -> blocksOfAClaim(keys));
		System.out.printf("Blocks of a claim of %d jobs, rate %s: %d with few plans, %d with many%n", keys, withRate,
				few, many);
		assertThat(many).isPositive().isLessThanOrEqualTo(few * 5 / 4);
	}

	@Test
	void pollReadsOnePlanOfEachQueue() {
		LongSupplier poll = () -> median(() -> blocks(this::poll));
		long few = withPlans("default", FEW, true, poll);
		long many = withPlans("default", MANY, true, poll);
		System.out.printf("Blocks of a poll: %d with few plans, %d with many%n", few, many);
		assertThat(many).isPositive().isLessThanOrEqualTo(few * 5 / 4);
	}

	@ParameterizedTest
	@ValueSource(strings = { "none", "per key", "rate per key" })
	void plansOfAnotherQueueAddLittleToAJob(String limit) {
		UnaryOperator<WorkhorseBuilder> limits = (node) -> switch (limit) {
			case "per key" -> node.limitPerKey("default", 5);
			case "rate per key" -> node.limitRatePerKey("default", 100, Duration.ofMinutes(1));
			default -> node;
		};
		long without = withPlans("other", 0, true, limits, this::blocksOfAJob);
		long beside = withPlans("other", MANY, true, limits, this::blocksOfAJob);
		System.out.printf("Blocks of a job, limit %s: %d without plans, %d beside many%n", limit, without, beside);
		// A queue without limits only looks for its first plan, in a higher index.
		assertThat(beside).isPositive().isLessThanOrEqualTo((limit.equals("none")) ? without + 2 : without * 11 / 10);
	}

	private long withPlans(String queue, int plans, boolean withRate, LongSupplier cost) {
		return withPlans(queue, plans, withRate, UnaryOperator.identity(), cost);
	}

	// The statements are planned while the table is empty, as in a new application.
	private long withPlans(String queue, int plans, boolean withRate, UnaryOperator<WorkhorseBuilder> limits,
			LongSupplier cost) {
		reset();
		removePlans();
		start((payload, job) -> null, limits);
		poll();
		sql("""
				insert into workhorse.key_limit (concurrency_key, queue, concurrency, starts, period_ms, audit)
				select 'key-' || n, ?, 100, case when ? then 100 end, case when ? then 60000 end, '{}'
				from generate_series(1, ?) as n""", queue, withRate, withRate, plans);
		poll();
		return FrozenClock.during(cost::getAsLong);
	}

	private long blocksOfAClaim(int keys) {
		return median(() -> {
			IntStream.rangeClosed(1, keys).forEach(this::enqueue);
			return blocks(() -> assertThat(this.loops.claim("default", keys)).hasSize(keys));
		});
	}

	private long blocksOfAJob() {
		return median(() -> blocks(() -> {
			enqueue(1);
			assertThat(this.loops.queue("default").claim(10)).singleElement().matches(this.loops.parts().runner()::run);
			this.loops.recordResults();
		}));
	}

	private void enqueue(int key) {
		this.node.queue().enqueue("work", "", EnqueueOptions.defaults().concurrencyKey("key-" + key));
	}

	// The first runs are left out, because the driver keeps a plan from its fifth use.
	private static long median(LongSupplier cost) {
		return LongStream.generate(cost).skip(7).limit(5).sorted().toArray()[2];
	}

}
