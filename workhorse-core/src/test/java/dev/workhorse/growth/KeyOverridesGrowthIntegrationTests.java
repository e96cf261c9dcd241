package dev.workhorse.growth;

import java.util.UUID;

import dev.workhorse.internal.operations.capacity.KeyOverrides;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.KeyLimit;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Finds overrides beside up to 100,000 plans or other overrides, with the planner's
 * default settings, which the application's pool has.
 */
@Tag(Kind.COST)
class KeyOverridesGrowthIntegrationTests extends AbstractGrowthTests {

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void overrideIsFoundWithoutReadingThePlans(boolean analyzed) {
		assertFlat("overrides beside plans", 10_000, (size) -> {
			KeyOverrides overrides = startWithoutLimits();
			sql("""
					insert into workhorse.key_limit (concurrency_key, queue, concurrency, audit)
					select n, 'default', 5, jsonb_build_object('by', 'shop', 'reason', 'plan', 'at', now())
					from generate_series(1, ?) as n""", size);
			this.node.jobs()
				.keyLimits()
				.override("default", "7", KeyLimit.none().withConcurrency(1), new Audit("ada", "flood"));
			usePlannerDefaults(analyzed);
			return blocks(() -> {
				assertThat(overrides.list(null, null, 100).items()).hasSize(1);
				assertThat(overrides.list("default", null, 100).items()).hasSize(1);
				assertThat(overrides.find("default", "7")).isPresent();
				assertThat(overrides.find(UUID.randomUUID())).isEmpty();
			});
		});
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void listReadsOnlySomeOfManyOverrides(boolean analyzed) {
		assertFlat("many overrides", 10_001, (size) -> {
			KeyOverrides overrides = startWithoutLimits();
			sql("""
					insert into workhorse.key_limit (concurrency_key, queue, override_concurrency, override_until, override_audit)
					select n, 'default', 1, 'infinity',
					  jsonb_build_object('by', 'ada', 'reason', 'flood', 'at', now(), 'id', gen_random_uuid())
					from generate_series(1, ?) as n""",
					size);
			usePlannerDefaults(analyzed);
			return blocks(() -> assertThat(overrides.list("other", null, 100).capped()).isTrue());
		});
	}

	private KeyOverrides startWithoutLimits() {
		sql("truncate workhorse.key_limit");
		start((payload, job) -> null);
		return Internals.of(this.node).reports().keyOverrides();
	}

	private void usePlannerDefaults(boolean analyzed) {
		sql((analyzed) ? "analyze workhorse.key_limit"
				: "delete from pg_statistic where starelid = cast('workhorse.key_limit' as regclass)");
		sql("reset enable_seqscan; reset enable_bitmapscan; reset plan_cache_mode");
	}

}
