package dev.workhorse.autoconfigure.metrics;

import java.time.Duration;

import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The rarer cases of the failure ratio and of blocked keys.
 */
@Tag(Kind.EXHAUSTIVE)
class FailureMetersIntegrationTests extends AbstractIncidentTests {

	private static final String RATIO = "workhorse_failure_ratio{queue=\"mail\",type=\"send\"}";

	@Test
	void badAddressesOfANewsletterCountAtTheirFirstFailure() {
		run(30, "send", Behaviour.SUCCEED, in("mail"));
		run(10, "send", Behaviour.RETRY, in("mail"));
		retry(2);
		pass(Duration.ofHours(5));
		this.workers.maintain();

		assertThat(scrape()).containsEntry(RATIO, 0.25);
	}

	@Test
	void fewFailuresAtNightAreWeighedAgainstTheEvening() {
		run(3, "send", Behaviour.SUCCEED, in("mail"));
		pass(Duration.ofHours(8));
		run(1, "send", Behaviour.FAIL, in("mail"));

		assertThat(scrape()).containsEntry(RATIO, 0.25);
	}

	@Test
	void onlyTheNextRunExcusesADailyJob() {
		run(1, "hook", Behaviour.FAIL, in("hooks"));
		run(1, "send", Behaviour.SUCCEED, in("mail"));
		pass(Duration.ofDays(1));
		run(1, "send", Behaviour.FAIL, in("mail"));
		assertThat(scrape()).containsEntry(RATIO, 1.0);

		pass(Duration.ofDays(1));
		run(1, "send", Behaviour.SUCCEED, in("mail"));
		assertThat(scrape()).containsEntry(RATIO, 0.5);
	}

	@Test
	void oldDeadLetterDoesNotHideAnOutageWithTheSameError() {
		run(1, "send", Behaviour.FAIL, in("mail"));
		run(20, "send", Behaviour.SUCCEED, in("mail"));
		pass(Duration.ofMinutes(10));
		run(10, "send", Behaviour.FAIL, in("mail"));

		assertThat(scrape()).containsEntry(RATIO, 1.0);
	}

	@Test
	void attemptsCountIfMoreFailThanJobsAreRead() {
		run(1, "send", Behaviour.FAIL, in("mail"));
		this.jdbc.update("update workhorse.type_history set failed_attempts = 90000, succeeded = 10000");

		assertThat(scrape()).containsEntry(RATIO, 0.9);
	}

	@Test
	void postponementsCountOnceTheyAreAnError() {
		run(10, "send", Behaviour.POSTPONE, in("mail"));
		assertThat(scrape()).doesNotContainKey(RATIO);

		pass(Duration.ofMinutes(61));
		assertThat(scrape()).containsEntry(RATIO, 1.0);
	}

	@Test
	void issueCountsInEachQueueThatHasItsJobs() {
		run(1, "send", Behaviour.FAIL, in("mail"));
		run(1, "send", Behaviour.FAIL, in("default"));
		run(1, "send", Behaviour.RETRY, in("hooks"));

		assertThat(scrape().keySet()).filteredOn((series) -> series.startsWith("workhorse_queue_issues"))
			.map((series) -> series.replaceAll(".*queue=\"(\\w+).*", "$1"))
			.containsExactly("default", "mail");
	}

	@Test
	void keyIsNotBlockedBeforeTheThirdFailureOrWithoutADueJob() {
		run(1, "post", Behaviour.RETRY, in("ledger").concurrencyKey(KEY));
		run(1, "post", Behaviour.SUCCEED, in("ledger").concurrencyKey(KEY).delay(Duration.ofDays(1)));
		retry(1);
		run(2, "post", Behaviour.RETRY, in("ledger").concurrencyKey("acme"));
		retry(1);
		assertThat(scrape().keySet()).noneMatch((series) -> series.startsWith("workhorse_blocked_keys"));

		retry(1);
		assertThat(scrape()).containsEntry("workhorse_blocked_keys{queue=\"ledger\",type=\"post\"}", 1.0);
	}

	@Test
	void keyOfAnUnorderedQueueIsNeverBlocked() {
		run(1, "send", Behaviour.RETRY, in("mail").concurrencyKey(KEY));
		retry(2);
		run(1, "unhandled", Behaviour.SUCCEED, in("mail").concurrencyKey(KEY));

		assertThat(scrape().keySet()).contains(RATIO)
			.noneMatch((series) -> series.startsWith("workhorse_blocked_keys"));
	}

}
