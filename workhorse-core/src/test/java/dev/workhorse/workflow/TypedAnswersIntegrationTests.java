package dev.workhorse.workflow;

import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.workhorse.CoreDatabase;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.TimelineEntry;
import dev.workhorse.runtime.Workhorse;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * An answer that a person has typed is read strictly, and any other signal leniently.
 */
class TypedAnswersIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	private static final SignalOptions TYPED = SignalOptions.idempotencyKey("review").discardIfUnreadable();

	@AutoClose("stop")
	private final Reviewer reviewer = new Reviewer();

	@ParameterizedTest
	@ValueSource(strings = { "{\"verdikt\":\"APPROVED\"}", "{\"approved\":true}", "null", "{}", "{\"verdict\":null}",
			"{\"comment\":\"fine\"}", "{\"verdict\":0}", "{\"verdict\":\"APPROVED\",\"coment\":\"fine\"}",
			"\"APPROVED\"" })
	void wrongAnswerIsRefusedWithTheExpectedMembers(String json) throws Exception {
		UUID job = this.reviewer.answer(Decision.class, json, TYPED);
		assertThat(this.reviewer.node.workflows().signalWait(job)).isPresent();
		assertThat(database.jobs().timeline(job)).filteredOn((entry) -> entry.kind().equals("signal-discarded"))
			.singleElement()
			.extracting(TimelineEntry::reason)
			.asString()
			.contains("verdict (\"APPROVED\" or \"REJECTED\")", "comment")
			.doesNotContain("fine");
		this.reviewer.node.workflows().signal(job, "review", Map.of("verdict", "REJECTED"), TYPED);
		this.reviewer.node.run(job);
		assertThat(result(job)).contains("REJECTED");
	}

	@ParameterizedTest
	@MethodSource
	void answerMustHaveEveryChoiceButMayOmitTheRest(Class<?> type, String json, boolean accepted) throws Exception {
		UUID job = this.reviewer.answer(type, json, TYPED);
		assertThat(database.jobs().find(job).orElseThrow().state())
			.isEqualTo((accepted) ? JobState.SUCCEEDED : JobState.WAITING);
	}

	static Stream<Arguments> answerMustHaveEveryChoiceButMayOmitTheRest() {
		return Stream.of(Arguments.of(Decision.class, "{\"verdict\":\"APPROVED\"}", true),
				Arguments.of(Refund.class, "{\"approved\":true,\"euros\":5}", true),
				Arguments.of(Refund.class, "{\"euros\":5}", false),
				Arguments.of(Refund.class, "{\"approved\":true,\"euros\":5.5}", false),
				Arguments.of(Verdict.class, "\"APPROVED\"", true), Arguments.of(Verdict.class, "null", false),
				Arguments.of(Boolean.class, "null", false), Arguments.of(Boolean.class, "2", false),
				Arguments.of(Boolean.class, "true", true), Arguments.of(Void.class, "null", true),
				Arguments.of(String.class, "null", true), Arguments.of(Map.class, "{}", true));
	}

	@Test
	void signalOfAProgramMayComeFromAnotherVersionOfItsClass() throws Exception {
		UUID job = this.reviewer.answer(Decision.class, "{\"added\":1}", SignalOptions.defaults());
		assertThat(result(job)).contains("\"verdict\": null");
	}

	private static String result(UUID job) {
		return database.jobs().find(job).orElseThrow().result();
	}

	static final class Reviewer {

		private final String type = database.unique("review");

		private Workhorse node;

		UUID answer(Class<?> awaited, String json, SignalOptions options) throws Exception {
			this.node = database.builder()
				.manual()
				.handler(HandlerDefinition.of(this.type, String.class,
						(payload, job) -> job.awaitSignal("review", awaited, Duration.ofDays(1))))
				.build();
			this.node.start();
			UUID job = this.node.queue().enqueue(this.type, "x");
			this.node.run(job);
			this.node.workflows().signal(job, "review", new ObjectMapper().readValue(json, Object.class), options);
			this.node.run(job);
			return job;
		}

		void stop() {
			this.node.stop(Duration.ZERO);
		}

	}

	enum Verdict {

		APPROVED, REJECTED

	}

	record Decision(Verdict verdict, String comment) {
	}

	record Refund(boolean approved, int euros, @Nullable Verdict appeal) {
	}

}
