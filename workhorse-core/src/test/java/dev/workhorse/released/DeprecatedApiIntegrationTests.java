package dev.workhorse.released;

import java.io.IOException;
import java.lang.reflect.Method;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.handler.CheckpointWork;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.observation.WorkhorseListener;
import dev.workhorse.operations.CancelOutcome;
import dev.workhorse.operations.JobDetails;
import dev.workhorse.operations.JobDetails.AttemptError;
import dev.workhorse.operations.Jobs;
import dev.workhorse.operations.TimelineEntry;
import dev.workhorse.runtime.Workhorse;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

@SuppressWarnings("deprecation")
class DeprecatedApiIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	@Test
	void olderHandlerRunsAndOlderListenerIsNotified() {
		List<Object> heard = new CopyOnWriteArrayList<>();
		WorkhorseListener listener = new WorkhorseListener() {

			@Override
			public void onInvoke(InvokeDecided decided) {
				heard.add(decided);
			}

			@Override
			public void onSettle(int attempts) {
				heard.add(attempts);
			}

		};
		CheckpointWork<String, IOException> work = () -> "Hello ";
		Workhorse node = database.builder()
			.manual()
			.listener(listener)
			.handler(new HandlerDefinition("greet", String.class, 1, null,
					(name, job) -> job.checkpoint("word", String.class, work) + name))
			.build();
		node.start();
		try {
			UUID job = node.conductor().invoke("greet", "Ann", InvokeOptions.dedupeKey("ann"));
			node.run(job);
			assertThat(node.jobs().find(job).orElseThrow().result()).isEqualTo("\"Hello Ann\"");
			assertThat(heard)
				.containsExactly(new WorkhorseListener.InvokeDecided(job, "dedupe", "created", "default", "greet"), 1);
		}
		finally {
			node.stop(Duration.ZERO);
		}
	}

	@Test
	void actorAndReasonAreStored() {
		UUID job = database.queue().enqueue("unwanted", 1);
		assertThat(database.jobs().cancel(job, "operator", "mistake")).isEqualTo(CancelOutcome.CANCELLED);
		assertThat(database.jobs().timeline(job))
			.anySatisfy((entry) -> assertThat(entry).returns("operator", TimelineEntry::by)
				.returns("mistake", TimelineEntry::reason));
	}

	@Test
	void withErrorsChangesNothingElse() {
		UUID id = database.queue().enqueue("copied", 1, EnqueueOptions.idempotencyKey("copied").priority(3));
		JobDetails job = database.jobs().find(id).orElseThrow();
		List<AttemptError> errors = List.of(new AttemptError(1, Instant.EPOCH, "attempt-failed", null, null, null));
		assertThat(job.withErrors(errors)).returns(errors, JobDetails::errors)
			.usingRecursiveComparison()
			.ignoringFields("errors")
			.isEqualTo(job);
	}

	@Test
	void jobStoreOverridesTheDefaultsThatExistForOlderImplementations() {
		assertThat(database.jobs().getClass().getMethods()).filteredOn(
				(method) -> method.getDeclaringClass() == Jobs.class && !method.isAnnotationPresent(Deprecated.class))
			.extracting(Method::getName)
			.containsExactlyInAnyOrder("liveKeys", "resetLimits", "stream");
	}

}
