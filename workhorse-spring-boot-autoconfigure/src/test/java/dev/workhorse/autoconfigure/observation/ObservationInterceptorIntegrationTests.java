package dev.workhorse.autoconfigure.observation;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import dev.workhorse.Queue;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.TestDatabase;
import io.micrometer.core.instrument.observation.DefaultMeterObservationHandler;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.micrometer.observation.ObservationRegistry;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

@Tag(Kind.EXHAUSTIVE)
class ObservationInterceptorIntegrationTests {

	@AutoClose
	private final TestDatabase database = TestJobStore.migratedDatabase();

	// The handler has no builder before Spring Boot 4.2, where this test runs too.
	@Test
	@SuppressWarnings("deprecation")
	void requestsAreTaggedWithABoundedNumberOfTypes() {
		SimpleMeterRegistry meters = new SimpleMeterRegistry();
		ObservationRegistry observations = ObservationRegistry.create();
		observations.observationConfig().observationHandler(new DefaultMeterObservationHandler(meters));
		ObservationInterceptor interceptor = new ObservationInterceptor(observations);
		interceptor.onStart(Set.of("default"),
				IntStream.range(0, 199).mapToObj((i) -> "handled-" + i).collect(Collectors.toSet()));
		Queue queue = Workhorse.builder(this.database.dataSource()).interceptor(interceptor).build().queue();
		List.of("first", "second", "third", "handled-7").forEach((type) -> queue.enqueue(type, 1));
		assertThat(meters.get("workhorse.request").timers())
			.extracting((timer) -> timer.getId().getTag("type") + "=" + timer.count())
			.containsExactlyInAnyOrder("first=1", "other=2", "handled-7=1");
	}

}
