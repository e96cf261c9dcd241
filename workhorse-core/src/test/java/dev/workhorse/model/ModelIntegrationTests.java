package dev.workhorse.model;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import dev.workhorse.internal.worker.claim.ClaimSwitches;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.TestSeed;
import dev.workhorse.testsupport.TestSize;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

import org.springframework.core.io.ClassPathResource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs random sequences until they add up to {@code workhorse.model.steps}. The first
 * sequence has the {@link TestSeed}, and each further one the next.
 */
@Tag(Kind.EXHAUSTIVE)
class ModelIntegrationTests {

	private static final int DEFAULT_STEPS = 15_000;

	/** Leaves a seed that was drawn at random enough steps to reach the rare outcomes. */
	private static final int STEPS = Integer.getInteger("workhorse.model.steps", 4 * DEFAULT_STEPS);

	/**
	 * After this many steps, the run ends once it has reached the expected outcomes.
	 */
	private static final int MINIMUM_STEPS = Integer.getInteger("workhorse.model.steps",
			TestSize.of(4_000, DEFAULT_STEPS));

	/**
	 * The quick run does not wait for the rarest outcomes, which can take minutes.
	 */
	private static final int MAX_MISSING_OUTCOMES = TestSize.of(3, 0);

	private static final long SEED = TestSeed.or(131);

	private static final int SEQUENCES_PER_LOG_LINE = 200;

	private static final Map<String, QueueKind> ONE_QUEUE = Map.of("a", new QueueKind(false, 0, 0, 0, 0, 1));

	private static final Step WORK = new Claims.Work(0, "a", 1);

	private static final Logger logger = (Logger) LoggerFactory.getLogger(ModelIntegrationTests.class);

	/** These would log each failure that a sequence causes on purpose. */
	private static final List<Logger> MUTED = Stream.of("dev.workhorse.internal", "com.zaxxer.hikari")
		.map((name) -> (Logger) LoggerFactory.getLogger(name))
		.toList();

	@BeforeEach
	void mute() {
		MUTED.forEach((muted) -> muted.setLevel(Level.ERROR));
	}

	@AfterEach
	void unmute() {
		MUTED.forEach((muted) -> muted.setLevel(null));
	}

	@Test
	void randomSequencesKeepTheContract() throws IOException {
		Map<String, Integer> reached = new TreeMap<>();
		List<String> missing = new ArrayList<>(
				new ClassPathResource("model-outcomes.txt", getClass()).getContentAsString(StandardCharsets.UTF_8)
					.lines()
					.toList());
		int steps = 0;
		try (Store store = new Store()) {
			ClaimSwitches switches = store.logClaimSwitches();
			boolean done = false;
			for (long seed = SEED; !done; seed++) {
				Sequence sequence = Sequence.draw(store, seed, (outcome) -> reached.merge(outcome, 1, Integer::sum));
				if (sequence.violation() != null) {
					throw new AssertionError(sequence.shrink(store).report(), sequence.violation().getCause());
				}
				steps += sequence.steps().size();
				missing.removeAll(reached.keySet());
				done = steps >= STEPS || (steps >= MINIMUM_STEPS && missing.size() <= MAX_MISSING_OUTCOMES
						&& switches.missingOf(ClaimSwitches.ALL).isEmpty());
				if (seed % SEQUENCES_PER_LOG_LINE == 0 || done) {
					logger.info("No violation in {} steps, seeds {} to {}", steps, SEED, seed);
				}
			}
			logger.info("Switches between claims: {}", switches);
			if (STEPS >= DEFAULT_STEPS) {
				assertThat(switches.missingOf(ClaimSwitches.ALL)).as("switches that no node made").isEmpty();
			}
		}
		logger.info("Outcomes: {}; not reached: {}", reached, missing);
		if (STEPS >= DEFAULT_STEPS) {
			assertThat(missing).as("outcomes that no sequence reached").hasSizeLessThanOrEqualTo(MAX_MISSING_OUTCOMES);
		}
	}

	@Test
	void occurrenceOfARemovedScheduleWaitsForItsTimedOutHandler() {
		try (Store store = new Store(); World world = new World(store, ONE_QUEUE, logger::debug)) {
			List.of(new Schedules.PutSchedule(1, Program.PLAIN, Options.in("a"), Schedules.Timing.INTERVAL),
					new Cluster.Advance(2), new Schedules.Fire(0, "s"), WORK,
					new Handlers.Handle("s#1", Handlers.Action.TIME_OUT, true, Options.in("a")), new Cluster.Advance(1),
					new Cluster.Poll(0), new Schedules.ControlSchedule(Schedules.Control.REMOVE), WORK)
				.forEach(world::run);
			assertThat(world.job("s").attempts).isOne();
			world.run(new Drain());
			assertThat(world.job("s").state).isEqualTo(Job.State.SUCCEEDED);
		}
	}

	@Test
	void frozenNodeLosesItsJobToAFollower() {
		List<String> outcomes = new ArrayList<>();
		try (Store store = new Store(); World world = new World(store, ONE_QUEUE, outcomes::add)) {
			List.of(sendLatest(1), new Claims.Work(1, "a", 1), sendLatest(2)).forEach(world::run);
			world.run(Cluster.freezeBeforeAFollower(new Draw(new Random(SEED), world)));
			assertThat(outcomes).contains("lease recovered, job SUPERSEDED");
		}
	}

	private static Step sendLatest(int number) {
		return new Requests.Send(
				List.of(new Request(number, Mode.LATEST, Request.Key.K1, Program.PLAIN, Options.in("a"), number)));
	}

	@Test
	void jobThatIsCancelledAfterAnAbortKeepsItsKey() {
		Step request = new Requests.Send(
				List.of(new Request(1, Mode.IDEMPOTENT, Request.Key.K1, Program.PLAIN, Options.in("a"), 1)));
		try (Store store = new Store(); World world = new World(store, ONE_QUEUE, logger::debug)) {
			List.of(request, WORK, new Aborts.Abort("j1#1"), new Operators.Cancel("j1", false), request)
				.forEach(world::run);
			assertThat(world.job("j1").aborted).isTrue();
			assertThat(store.read()).extracting(Store.Row::state).containsExactly(Job.State.CANCELLED);
		}
	}

	@ParameterizedTest
	@CsvSource({ "ORIGINAL, answer received", "GUARDED, changed() is false in a replay",
			"ANY_ORDER, new step before a wait", "OTHER_QUESTION, held at another question" })
	void agentIsHeldByANewStepAndRetriedAfterItsStoredFailure(Deployments.Version next, String outcome) {
		List<String> outcomes = new ArrayList<>();
		try (Store store = new Store(); World world = new World(store, ONE_QUEUE, outcomes::add)) {
			List.of(startAgent(1, 2), WORK, finish("j1#1"), new Questions.Answer("j1", 1, 1),
					new Deployments.Deploy(Deployments.Version.NEW_STEP), new Cluster.Poll(0), WORK, finish("j1#2"),
					new Deployments.Deploy(next), new Cluster.Advance(2), new Cluster.Poll(0), WORK, finish("j1#3"),
					new Drain(), new Retries.RetryOne("j1", 1), new Drain())
				.forEach(world::run);
			assertThat(outcomes).containsSubsequence("held at a new step", outcome,
					"stored failure thrown with attempts left", "retry reopens a failed step",
					"step succeeds after a stored failure");
			assertThat(world.job("j1").state).isEqualTo(Job.State.SUCCEEDED);
		}
	}

	@Test
	void agentThatHasWaitedAgainWithAReplacedPayloadIsHeldByANewStep() {
		List<String> outcomes = new ArrayList<>();
		try (Store store = new Store(); World world = new World(store, ONE_QUEUE, outcomes::add)) {
			List.of(startAgent(1, 4), WORK, finish("j1#1"), startAgent(2, 8), WORK, finish("j1#2"),
					new Questions.Answer("j1", 1, 1), new Deployments.Deploy(Deployments.Version.NEW_STEP),
					new Cluster.Poll(0), WORK, finish("j1#3"))
				.forEach(world::run);
			assertThat(outcomes).containsSubsequence("DEDUPE REPLACE", "held at a new step");
		}
	}

	@Test
	void agentThatReachesAStepTwiceFailsItsAttempt() {
		List<String> outcomes = new ArrayList<>();
		try (Store store = new Store(); World world = new World(store, ONE_QUEUE, outcomes::add)) {
			List.of(startAgent(1, 1), WORK, finish("j1#1"), new Questions.Answer("j1", 1, 1), new Cluster.Poll(0), WORK,
					new Agents.RepeatTool("j1#2"), new Drain())
				.forEach(world::run);
			assertThat(outcomes).containsSubsequence("step reached twice", "attempt FAILED, job PENDING",
					"answer received");
		}
	}

	@ParameterizedTest
	@CsvSource({ "1, 2", "2, 1" })
	void cancelledAgentHasAFailureJobOnlyIfItsToolHasAnswered(int refusals, int jobs) {
		try (Store store = new Store(); World world = new World(store, ONE_QUEUE, logger::debug)) {
			List.of(startAgent(1, refusals), WORK, finish("j1#1"), new Operators.Cancel("j1", false), new Drain())
				.forEach(world::run);
			assertThat(store.read()).hasSize(jobs);
		}
	}

	@Test
	void lateRetryKeepsAnAnswerThatTheAgentHasNotRead() {
		List<String> outcomes = new ArrayList<>();
		Step fail = new Handlers.Handle("j1#2", Handlers.Action.THROW_PERMANENT, true, Options.in("a"));
		try (Store store = new Store(); World world = new World(store, ONE_QUEUE, outcomes::add)) {
			List.of(startAgent(1, 4), WORK, finish("j1#1"), new Questions.Answer("j1", 1, 1), new Cluster.Poll(0), WORK,
					fail, new Drain(), new Cluster.Advance(3), new Retries.RetryOne("j1", 1), new Drain())
				.forEach(world::run);
			assertThat(outcomes).containsSubsequence("retried", "answer received");
		}
	}

	private static Step startAgent(int number, int content) {
		return new Requests.Send(
				List.of(new Request(number, Mode.DEDUPE, Request.Key.K1, Program.AGENT, Options.in("a"), content)));
	}

	private static Step finish(String handler) {
		return new Handlers.Handle(handler, Handlers.Action.FINISH, true, Options.in("a"));
	}

	@Test
	void removingAnOverrideThatHasEndedChangesNothing() {
		OwnLimits.Layer override = new OwnLimits.Layer("a", "x", true);
		List<String> outcomes = new ArrayList<>();
		try (Store store = new Store(); World world = new World(store, ONE_QUEUE, outcomes::add)) {
			List.of(new OwnLimits.Put(override, new OwnLimits.Limit(1, 0, 0), 1), new Cluster.Advance(2),
					new OwnLimits.Put(override, OwnLimits.Limit.NONE, 0))
				.forEach(world::run);
			assertThat(outcomes).containsExactly("override of a key stored");
		}
	}

	@Test
	void aSeedAlwaysGivesTheSameSequence() {
		try (Store store = new Store()) {
			List<String> first = new ArrayList<>();
			List<String> second = new ArrayList<>();
			for (long seed = SEED; seed < SEED + 2; seed++) {
				assertThat(Sequence.draw(store, seed, first::add).steps())
					.isEqualTo(Sequence.draw(store, seed, second::add).steps());
			}
			assertThat(first).isNotEmpty().isEqualTo(second);
		}
	}

	@Test
	void declaredStoresKeepTheContractBesideANeighbourWithTheSameKeys() {
		try (Store first = new Store(); Store second = new Store()) {
			first.declareBeside(second);
			second.declareBeside(first);
			for (long seed = SEED; seed < SEED + TestSize.of(1, 10); seed++) {
				Sequence inFirst = Sequence.draw(first, seed, logger::debug);
				List<Store.Row> rows = first.read();
				assertThat(inFirst.violation()).isNull();
				assertThat(Sequence.draw(second, seed, logger::debug)).isEqualTo(inFirst);
				assertThat(first.read()).isNotEmpty().isEqualTo(rows);
			}
		}
	}

}
