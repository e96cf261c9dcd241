package dev.workhorse.internal.operations.attention;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A pause explains why jobs wait, but not why handlers do not return.
 */
@Tag(Kind.EXHAUSTIVE)
class PausedHangsIntegrationTests extends AbstractProviderTests {

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void diagnosisStaysUntilTheAbort(boolean ordered) {
		start((node) -> (ordered) ? node.workOn("default", 5).ordered("default") : node.workOn("default", 1),
				this.mail);
		EnqueueOptions keyed = EnqueueOptions.defaults().concurrencyKey("account");
		hang(1, List.of(this.web.queue().enqueue("mail", "first", keyed)));
		this.web.queue().enqueue("mail", "second", keyed);
		this.fleet.pass(BEAT.multipliedBy(4));
		String diagnosis = issue("late").nextStep();

		this.jobs.pause("default", ADA);
		assertThat(kinds()).containsExactlyInAnyOrder("late", "paused");
		assertThat(issue("late").nextStep()).isEqualTo(diagnosis);
		assertThat(abort(issue("late"))).isOne();
		this.fleet.pass(BEAT.multipliedBy(2));
		assertThat(kinds()).containsExactlyInAnyOrder("paused", "lingering-handler");
		releaseAll();
		assertThat(kinds()).containsExactlyInAnyOrder("paused", "released-handler");
		this.provider.recover();
		this.jobs.resume("default");

		this.fleet.workUntil(() -> succeeded("mail") == 2);
	}

	@Test
	void backlogBehindAJobThatTakesItsUsualTimeIsOnlyPaused() {
		this.database.jdbc()
			.update("insert into workhorse.longest_run (type, run_ms, noted_at) values ('mail', 60000, workhorse.clock())");
		start(1, this.mail);
		hang(1, enqueue(3));
		this.fleet.jump(Duration.ofSeconds(11));
		this.jobs.pause("default", ADA);
		this.fleet.jump(Duration.ofSeconds(70));
		assertThat(kinds()).containsExactly("paused");
	}

	@Test
	void backlogBehindALongJobThatHadJustBegunIsOnlyPaused() {
		start(1, this.mail);
		hang(1, enqueue(3));
		this.jobs.pause("default", ADA);
		this.fleet.jump(Duration.ofSeconds(100));
		assertThat(kinds()).containsExactly("paused");
	}

	@Test
	void backlogBehindAJobThatDidNotSeemToHangAtThePauseIsOnlyPaused() {
		start(1, this.mail);
		hang(1, enqueue(3));
		this.fleet.jump(Duration.ofSeconds(11));
		assertThat(this.fleet.late().hasStopped()).isFalse();
		this.jobs.pause("default", ADA);
		this.fleet.jump(Duration.ofSeconds(100));
		assertThat(kinds()).containsExactly("paused");
	}

	@Test
	void backlogThatArrivesAfterThePauseIsOnlyPaused() {
		start(1, this.mail);
		hang(1, enqueue(1));
		this.fleet.jump(Duration.ofSeconds(60));
		this.jobs.pause("default", ADA);
		enqueue(3);
		this.fleet.jump(Duration.ofSeconds(60));
		assertThat(kinds()).containsExactly("paused");
	}

	@Test
	void backlogThatOnlyThePauseHoldsBackIsOnlyPaused() {
		start(2, this.mail);
		hang(1, enqueue(1));
		this.fleet.jump(Duration.ofSeconds(11));
		this.jobs.pause("default", ADA);
		enqueue(3);
		this.fleet.jump(Duration.ofSeconds(100));
		assertThat(kinds()).containsExactly("paused");
	}

	@Test
	void pausedBacklogsDoNotCrowdOutTheDiagnosis() {
		List<String> archives = IntStream.range(0, LateQueueCauses.MAX_QUEUES_EXAMINED)
			.mapToObj((number) -> "archive-" + number)
			.toList();
		for (String queue : archives) {
			this.jobs.pause(queue, ADA);
			this.web.queue().enqueue("mail", "old", EnqueueOptions.defaults().queue(queue));
		}
		start((node) -> {
			archives.forEach((queue) -> node.workOn(queue, 1));
			return node.workOn("default", 1);
		}, this.mail);
		hang(1, enqueue(2));
		this.fleet.jump(BEAT.multipliedBy(3));
		assertThat(issue("late").nextStep()).startsWith("Nothing finishes");
		this.jobs.pause("default", ADA);
		assertThat(issue("late").nextStep()).startsWith("Nothing finishes");
	}

}
