package dev.workhorse.payload;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;

import dev.workhorse.CoreDatabase;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.operations.JobState;
import dev.workhorse.runtime.Workhorse;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.core.ParameterizedTypeReference;

import static org.assertj.core.api.Assertions.assertThat;

class CheckpointOrderIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(Instant.parse("2030-01-01T00:00:00Z"));

	@Test
	void mapsComeBackInTheirOrderAfterASleep() {
		Map<String, Integer> fruit = new TreeMap<>(Map.of("apple", 1, "fig", 2));
		Workhorse workhorse = database.builder()
			.manual()
			.handler(HandlerDefinition.of("pack", String.class, (payload, job) -> {
				job.checkpoint("map", new ParameterizedTypeReference<Map<String, Integer>>() {
				}, () -> fruit)
					.forEach((name, count) -> job.checkpoint("pick " + name, Line.class,
							() -> new Line(name, List.of(count))));
				job.checkpoint("nested", Basket.class, () -> new Basket(List.of(fruit)))
					.layers()
					.get(0)
					.forEach((name, count) -> job.checkpoint("pack " + name, Integer.class, () -> count));
				job.sleep("rest", Duration.ofHours(1));
				return null;
			}))
			.build();
		workhorse.start();
		UUID job = workhorse.queue().enqueue("pack", "x");
		workhorse.runNext();
		database.clock().advance(Duration.ofHours(1));
		workhorse.runNext();
		workhorse.stop(Duration.ZERO);
		assertThat(workhorse.jobs().find(job).orElseThrow().state()).isEqualTo(JobState.SUCCEEDED);
		assertThat(database.jdbc()
			.queryForList("select name from workhorse.checkpoint where value_text is not null and job_id = ?",
					String.class, job))
			.containsExactlyInAnyOrder("map", "nested");
	}

	@ParameterizedTest
	@CsvSource({ "false, cab", "true, abc" })
	void setKeepsItsOrderUnlessAnEarlierReleaseStoredIt(boolean earlierRelease, String replayed) {
		List<String> seen = new ArrayList<>();
		Workhorse workhorse = database.builder()
			.manual()
			.handler(HandlerDefinition.of("tag", String.class, (payload, job) -> {
				Tags tags = job.checkpoint("tags", Tags.class,
						() -> new Tags(new LinkedHashSet<>(List.of("c", "a", "b"))));
				seen.add(String.join("", tags.names()));
				job.sleep("rest", Duration.ofHours(1));
				return null;
			}))
			.build();
		workhorse.start();
		UUID job = workhorse.queue().enqueue("tag", "x");
		workhorse.runNext();
		if (earlierRelease) {
			database.jdbc().update("update workhorse.checkpoint set value_text = null where job_id = ?", job);
		}
		database.clock().advance(Duration.ofHours(1));
		workhorse.runNext();
		workhorse.stop(Duration.ZERO);
		assertThat(seen).containsExactly("cab", replayed);
	}

	record Tags(Set<String> names) {
	}

	record Basket(List<Map<String, Integer>> layers) {
	}

	record Line(String name, List<Integer> counts) {
	}

}
