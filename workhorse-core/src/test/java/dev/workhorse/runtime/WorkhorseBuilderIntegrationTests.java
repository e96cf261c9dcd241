package dev.workhorse.runtime;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;

import dev.workhorse.CoreDatabase;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.observation.WorkhorseListener;
import dev.workhorse.operations.JobState;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class WorkhorseBuilderIntegrationTests {

	@Test
	void changesAfterTheBuildDoNotReachTheJobStore() {
		List<String> told = new CopyOnWriteArrayList<>();
		try (CoreDatabase database = CoreDatabase.create()) {
			WorkhorseBuilder builder = database.builder().listener(telling("before", told)).handler(handler("known"));
			Workhorse workhorse = builder.build();
			builder.listener(telling("after", told))
				.handler(handler("unknown"))
				.handlers(() -> List.of(handler("late")))
				.workOn("other", 1)
				.schema("other")
				.schemaMode(SchemaMode.VALIDATE)
				.workerEnabled(false);
			workhorse.prepareSchema();
			workhorse.start();
			try {
				UUID job = workhorse.queue().enqueue("known", "x");
				Polling.await("the job ran")
					.until(() -> workhorse.jobs().find(job).orElseThrow().state() == JobState.SUCCEEDED);
				assertThat(Internals.of(workhorse).workerStatus().types()).containsExactly("known");
				assertThat(Internals.of(workhorse).workerStatus().inFlight()).containsOnlyKeys("default");
				assertThat(told).containsExactly("before");
			}
			finally {
				workhorse.stop(Duration.ZERO);
			}
		}
	}

	private static HandlerDefinition handler(String type) {
		return HandlerDefinition.of(type, String.class, (payload, job) -> null);
	}

	private static WorkhorseListener telling(String what, List<String> told) {
		return new WorkhorseListener() {

			@Override
			public void onEnqueue(EnqueueDecided decided) {
				told.add(what);
			}

		};
	}

}
