package dev.workhorse.internal.operations.query;

import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Map;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.internal.operations.AbstractRecoveryTests;
import dev.workhorse.internal.view.DeadLetterFilter;
import dev.workhorse.internal.view.DeadLetterGroup;
import dev.workhorse.internal.view.ErrorGroup;
import dev.workhorse.operations.Excerpt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

class ErrorGroupsIntegrationTests extends AbstractRecoveryTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(START);

	ErrorGroupsIntegrationTests() {
		super(database);
		handle("sync", (payload, job) -> {
			if (!this.down) {
				job.sleep("cool off", Duration.ofDays(1));
			}
			throw new IllegalStateException(payload, switch (payload) {
				case "refused" -> new IOException(new ConnectException());
				case "slow" -> new SocketTimeoutException();
				default -> null;
			});
		});
	}

	@Test
	void retriesAreGroupedByRootCauseUntilTheJobsGetFurther() {
		fail(5);
		advanceAndRun(Duration.ofMinutes(2));
		this.node.queue().enqueue("sync", "not tried yet");

		Excerpt<ErrorGroup> groups = this.jobs.retryingByError();
		assertThat(groups.capped()).isFalse();
		assertThat(groups.items())
			.extracting(ErrorGroup::cause, ErrorGroup::jobs, ErrorGroup::errorMessage, ErrorGroup::highestAttempt)
			.containsExactly(tuple("ConnectException", 2L, "refused", 2),
					tuple("SocketTimeoutException", 1L, "slow", 2), tuple(null, 1L, "plain", 2));
		assertThat(groups.items().get(0).failedAttempts()).hasSize(60).endsWith(0L, 2L, 0L, 2L);
		assertThat(this.jobs.countRetrying(Duration.ZERO)).isEqualTo(Map.of("sync", 4L));

		this.down = false;
		advanceAndRun(Duration.ofMinutes(2));
		assertThat(this.jobs.retryingByError().items()).isEmpty();
		assertThat(this.jobs.countRetrying(Duration.ZERO)).isEmpty();
	}

	@Test
	void nameOfAGroupSelectsExactlyItsJobs() {
		fail(1);
		assertThat(this.jobs.deadLetterGroups(ALL)).extracting(DeadLetterGroup::jobs).containsExactly(4L);
		assertThat(this.jobs.deadLettersByError(ALL).items()).hasSize(3)
			.allSatisfy((group) -> assertThat(this.jobs.dismissAll(ALL.withError(group.errorName()), ADA, true))
				.isEqualTo(group.jobs()));
	}

	@ParameterizedTest
	@CsvSource({ "java.lang.IllegalStateException, 4", "IllegalStateException, 4", "ConnectException, 2",
			"IllegalStateException caused by SocketTimeoutException, 1", "java.net.ConnectException, 0",
			"Exception, 0" })
	void listsGroupsAndActionsAcceptTheSameNames(String name, int expected) {
		fail(1);
		DeadLetterFilter filter = ALL.withError(name);
		assertThat(this.jobs.deadLetters(filter, null, 10).items()).hasSize(expected);
		assertThat(this.jobs.deadLettersByError(filter).items().stream().mapToLong(ErrorGroup::jobs).sum())
			.isEqualTo(expected);
		assertThat(this.jobs.retryAll(filter, "request", ADA, true)).isEqualTo(expected);
	}

	@Test
	void errorsOfEarlierReleasesHaveTheirCauseInTheStack() {
		fail(1);
		database.jdbc().update("update workhorse.job_outcome set error = error - 'cause'");
		assertThat(this.jobs.deadLettersByError(ALL).items()).extracting(ErrorGroup::cause)
			.containsExactlyInAnyOrder("ConnectException", "SocketTimeoutException", null);
	}

	private void fail(int maxAttempts) {
		for (String payload : List.of("refused", "refused", "slow", "plain")) {
			this.node.queue().enqueue("sync", payload, EnqueueOptions.defaults().maxAttempts(maxAttempts));
		}
		runDue();
	}

}
