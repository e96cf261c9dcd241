package dev.workhorse.internal.operations.attention;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

import dev.workhorse.internal.operations.shares.QueueShares;
import dev.workhorse.internal.operations.shares.Share;
import dev.workhorse.internal.operations.shares.Shares;
import dev.workhorse.operations.JobHold;
import dev.workhorse.operations.QueueLimits;
import dev.workhorse.operations.QueueTuning;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.util.StringUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link BacklogAdvice}, in a queue with 16 slots and one job type.
 */
class BacklogAdviceTests {

	@ParameterizedTest
	@CsvSource(delimiter = '|', useHeadersInDisplayName = true, textBlock = """
			case                       | ready           | running         | limit | culprit | step
			flood                      | a:900 b:20      | a:16            |       | a       | TAKE_TURNS
			flood before any victim    | a:900           | a:16            |       | a       | TAKE_TURNS
			flood under a limit        | a:900           | a:8             | 8     | a       | KEY_AT_LIMIT
			the same between claims    | a:900 b:1       | a:7 b:2         | 8     | a       | KEY_AT_LIMIT
			flood that takes turns     | a:900           | a:16            | 16    | a       | KEY_AT_LIMIT
			two floods under a limit   | a:500 b:450     | a:2 b:2         | 2     | a       | KEY_AT_LIMIT
			a few jobs under a limit   | a:3             | a:2             | 2     | a       | KEY_AT_LIMIT
			slow key, large victim     | a:700 b:100     | b:15 a:1        |       | b       | TAKE_TURNS
			slow key, loose limit      | a:700 b:100     | b:15 a:1        | 16    | b       | TAKE_TURNS
			slow key after the remedy  | a:700 b:100     | b:8 a:1         | 8     | a       | KEY_AT_LIMIT
			two equal keys             | a:550 b:450     | a:12 b:4        |       |         | LATE
			too few jobs to blame      | a:9             | b:8 c:8         |       |         | LATE
			all keys at a tight limit  | a:9 b:9 c:9 d:9 | a:1 b:1 c:1     | 1     |         | LIMIT_REACHED
			all keys, and no idle slot | a:9 b:9 c:9 d:9 | a:4 b:4 c:4 d:3 | 8     |         | LATE
			two floods fill all slots  | a:500 b:450 c:1 | a:8 b:8         | 8     | a       | KEY_AT_LIMIT
			two floods without a limit | b:500 a:450 c:9 | a:8 b:8         |       | a       | TAKE_TURNS
			keys of different sizes    | a:50 b:40 c:20  | a:8 b:8         |       |         | LATE
			a key waits for a slot     | a:2             | b:8 c:8         | 8     |         | LATE
			""")
	void stepFitsTheCulprit(String name, String ready, String running, Integer limit, String culprit, NextStep step) {
		QueueLimits limits = (limit != null) ? QueueLimits.none().withConcurrencyPerKey(limit) : QueueLimits.none();
		BacklogAdvice advice = new BacklogAdvice(new QueueShares(shares(ready), shares(running)),
				new Tuning(limits, false, QueueLimits.none(), limits, List.of()), new Backlog(null, true, 16),
				List.of());
		assertThat(advice.advice(() -> true, (type) -> false).kind()).as(name).isEqualTo(step);
		assertThat(advice.culprit()
			.filter((found) -> found.dimension() == Culprit.Dimension.KEY)
			.map((key) -> key.share().name())).isEqualTo(Optional.ofNullable(culprit));
	}

	// The oldest ready job belongs to the key a, which its own rate holds back.
	@ParameterizedTest
	@CsvSource(delimiter = '|', useHeadersInDisplayName = true, textBlock = """
			case                        | ready           | running         | rates   | concurrencies | step
			slowed key with the backlog | a:900 b:20      | b:2             | a       |               | KEY_AT_LIMIT
			all keys at their own rates | a:9 b:9 c:9 d:9 | b:1             | a b c d |               | KEY_AT_LIMIT
			the others lack slots       | a:9 b:9 c:9 d:9 | b:6 c:5 d:5     | a       |               | LATE
			two keys that lack slots    | a:550 b:450     | a:8 b:8         | a       |               | LATE
			another key floods          | b:900 a:20      | b:16            | a       |               | TAKE_TURNS
			slow key, own concurrency   | a:700 b:100     | b:15 a:1        | a       | b             | LOWER_OWN_LIMIT
			slow key, only an own rate  | a:700 b:100     | b:15 a:1        | a b     |               | TAKE_TURNS
			""")
	void stepReachesKeysWithLimitsOfTheirOwn(String name, String ready, String running, String rates,
			String concurrencies, NextStep step) {
		JobHold hold = mock();
		given(hold.kind()).willReturn("rate-limit-per-key");
		given(hold.name()).willReturn("own");
		QueueLimits none = QueueLimits.none();
		BacklogAdvice advice = new BacklogAdvice(new QueueShares(shares(ready), shares(running)),
				new Tuning(none, false, none, none, List.of()), new Backlog(null, true, 16), List.of(hold));
		KeysWithOwnLimits own = new KeysWithOwnLimits(keys(rates + " " + Objects.toString(concurrencies, "")),
				keys(Objects.toString(concurrencies, "")));
		assertThat(advice.adviceForOwnLimits(own).orElseGet(() -> advice.advice(() -> true, (type) -> false)).kind())
			.as(name)
			.isEqualTo(step);
	}

	@ParameterizedTest
	@CsvSource({ "a:700, true, true", "a:700, false, false", "a:700 b:100, true, false" })
	void keyInTheSlotsIsPausedOnlyIfNoneOfItsJobsCanStart(String ready, boolean sampledJobIsPaused, boolean expected) {
		QueueLimits none = QueueLimits.none();
		BacklogAdvice advice = new BacklogAdvice(new QueueShares(shares(ready), shares("b:16")),
				new Tuning(none, false, none, none, List.of()), new Backlog(null, true, 16), List.of());
		assertThat(advice.pausedCulprit((job) -> sampledJobIsPaused).isPresent()).isEqualTo(expected);
	}

	private static Set<String> keys(String names) {
		return Set.of(StringUtils.tokenizeToStringArray(names, " "));
	}

	private static Shares shares(String byKey) {
		List<Share> keys = Stream.of(byKey.split(" "))
			.map((share) -> share(share.substring(0, 1), Long.parseLong(share.substring(2))))
			.toList();
		long jobs = keys.stream().mapToLong(Share::jobs).sum();
		return new Shares(jobs, false, List.of(share("import", jobs)), keys, List.of(), 1, keys.size(), jobs);
	}

	private static Share share(String name, long jobs) {
		return new Share(name, jobs, UUID.randomUUID(), "default");
	}

	private record Tuning(QueueLimits configured, boolean isOrdered, QueueLimits override, QueueLimits effective,
			List<QueueTuning.Change> changes) implements QueueTuning {
	}

}
