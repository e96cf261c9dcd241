package dev.workhorse.growth;

import java.util.UUID;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.internal.search.RareTags;
import dev.workhorse.internal.transaction.CallerTransaction;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The indexes of tags and event payloads store short hashes, so they do not grow with
 * values that have been removed.
 */
@Tag(Kind.COST)
class HashedIndexGrowthIntegrationTests extends AbstractGrowthTests {

	private static final int TAGS_PER_ROUND = 2_000;

	private static final int VALUES_PER_ROUND = 20_000;

	@Test
	void indexOfTagsDoesNotGrowWithRemovedTags() {
		assertFlat("blocks of the index after removed tags", TAGS_PER_ROUND, (tags) -> {
			for (int done = 0; done < tags; done += TAGS_PER_ROUND) {
				sql("""
						insert into workhorse.job (id, queue, type, payload, priority, options, created_at, tags)
						select gen_random_uuid(), 'default', 'work', '1', 0, '{}', now(), array_agg('order:' || n)
						from generate_series(?, ?) as n
						group by n / 10""", done, done + TAGS_PER_ROUND - 1);
				removeAll("job", "job_tags_idx");
			}
			return blocksOf("job_tags_idx");
		});
	}

	// One round uses only half of the possible hashes, so the index still doubles.
	@Test
	void indexOfEventsDoesNotGrowWithRemovedValues() {
		assertRoughlyFlat("blocks of the index after removed values", VALUES_PER_ROUND, (values) -> {
			for (int done = 0; done < values; done += VALUES_PER_ROUND) {
				sql("""
						insert into workhorse.event (id, name, payload, emitted_at, dispatched_at)
						select gen_random_uuid(), 'paid', jsonb_object_agg(n, n), now(), now()
						from generate_series(?, ?) as n
						group by n / 1000""", done, done + VALUES_PER_ROUND - 1);
				removeAll("event", "event_payload_idx");
			}
			return blocksOf("event_payload_idx");
		});
	}

	@Test
	void longArrayHasTheHashesOfOneValue() {
		String hashes = "cardinality(workhorse.value_hashes((select jsonb_agg(n) from generate_series(1, %d) as n)))";
		assertThat(select(hashes.formatted(16))).isEqualTo("32");
		assertThat(select(hashes.formatted(17))).isEqualTo("2");
	}

	@Test
	void tagWithTheSameHashesIsNotFound() {
		assertThat(select("workhorse.tag_hashes('{order:208363}') @> workhorse.tag_hashes('{order:305167}')"))
			.isEqualTo("true");
		start((payload, job) -> null);
		this.node.queue().enqueue("work", "", EnqueueOptions.defaults().tags("order:208363"));
		UUID job = this.node.queue().enqueue("work", "", EnqueueOptions.defaults().tags("order:305167"));
		assertThat(RareTags.findJobs(new CallerTransaction(this.counter.dataSource(), "workhorse"), "order:305167"))
			.containsExactly(job);
	}

	// Stored indexes have these keys, so other results would hide their rows.
	@Test
	void hashesNeverChange() {
		assertThat(select("workhorse.tag_hashes('{größe}')")).isEqualTo("{851,615,2919}");
		assertThat(select("workhorse.value_hashes('{\"größe\": [1.50]}')")).isEqualTo("{37317,31172}");
		assertThat(select("workhorse.value_hashes(to_jsonb(array_fill(1, '{17}')))"))
			.isEqualTo(select("workhorse.value_hashes('[null]')"));
	}

	@Test
	void deeplyNestedValueHasNoHashButItsEventIsFound() {
		String payload = "{\"a\": ".repeat(40) + "%s" + "}".repeat(40);
		assertThat(select("workhorse.value_hashes('" + payload.formatted(1) + "')")).isEqualTo("{}");
		sql("""
				insert into workhorse.event (id, name, payload, emitted_at, dispatched_at)
				select gen_random_uuid(), 'paid', cast(format(?, n) as jsonb), now() + n * interval '1 ms', now()
				from generate_series(1, 10) as n""", payload);
		assertThat(select(
				"workhorse.first_event(gen_random_uuid(), 'paid', '{\"" + "/a".repeat(40) + "\": 10}', '-infinity')"))
			.isEqualTo(select("(select id from workhorse.event order by emitted_at desc limit 1)"));
	}

	private void removeAll(String table, String index) {
		this.jdbc.execute("select gin_clean_pending_list('workhorse." + index + "')");
		sql("delete from workhorse." + table);
		sql("vacuum workhorse." + table);
	}

	private long blocksOf(String index) {
		return Long.parseLong(select("pg_relation_size('workhorse." + index + "') / 8192"));
	}

	private String select(String expression) {
		return this.jdbc.queryForObject("select cast(" + expression + " as text)", String.class);
	}

}
