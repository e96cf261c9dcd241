package dev.workhorse.internal.failure;

import java.time.Duration;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Consumer;

import dev.workhorse.CoreDatabase;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.JobFailure;
import dev.workhorse.internal.operations.AbstractRecoveryTests;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Adds failure handlers to the jobs that run on the test's thread.
 */
abstract class AbstractFailureTests extends AbstractRecoveryTests {

	static final Duration HOUR = Duration.ofHours(1);

	AbstractFailureTests(CoreDatabase database) {
		super(database);
	}

	static HandlerDefinition failureHandler(String type, Consumer<JobFailure> action) {
		return HandlerDefinition.of(type, Object.class, (payload, job) -> {
			action.accept(Objects.requireNonNull(job.failure()));
			return null;
		}).asFailureHandler();
	}

	final void onFailure(String type, Consumer<JobFailure> action) {
		handle(failureHandler(type, action));
	}

	final UUID failureJob(UUID letter) {
		assertThat(job(letter).failureJob()).as("failure job of %s", letter).isNotNull();
		return job(letter).failureJob();
	}

	/**
	 * Run a job to its failure, and leave its failure job ready.
	 */
	final UUID fail(String type) {
		this.node.start();
		UUID letter = this.node.queue().enqueue(type, type);
		assertThat(this.node.run(letter)).isPresent();
		return letter;
	}

}
