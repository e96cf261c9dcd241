package dev.workhorse.chaos;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.handler.ChildOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.RetryLaterException;
import dev.workhorse.handler.WaitTimeoutException;
import dev.workhorse.internal.worker.attempt.Attempt;
import dev.workhorse.operations.Audit;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.runtime.WorkhorseBuilder;
import dev.workhorse.workflow.AnswerRefusedException;
import dev.workhorse.workflow.Question;

import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.linesOf;

/**
 * The loop of an agent. In each round, a tool refuses its first call, the agent falls
 * back on another, and then asks before it pays. A child job reviews the questions, and
 * cancels every third agent. The other systems are a file for each agent, its ledger.
 */
final class AgentTraffic implements Traffic {

	private static final String KIND = "agent";

	private static final String REVIEWER = "reviewer";

	private static final int ROUNDS = 2;

	/** The version of an agent's work tells its reviewer what to do. */
	private static final int DECLINES_ONCE = 2;

	private static final int CANCELS = 3;

	/** Ends the wait for a reviewer that three nodes have died with. */
	private static final Duration TIMEOUT = Duration.ofSeconds(15);

	private static final String LEDGER = """
			with entry as (
			  select
			    line, word[1] as what, stored.id as agent, stored.state, cast(word[3] as bigint) as fence,
			    word[4] as round, word[5] as detail
			  from unnest(cast(? as text[])) as line
			  cross join lateral string_to_array(line, ' ') as word
			  join stored on stored.id = cast(word[2] as uuid)
			)
			""";

	/** A handler that has lost its lease may still make the call that it had begun. */
	private static final String CHARGED_AND_INVOICED = LEDGER + """
			select charge.line
			from entry as charge
			join entry as invoice using (agent, round)
			where charge.what = 'charged' and invoice.what = 'invoiced' and charge.fence >= invoice.fence
			""";

	private static final String PAID_WITHOUT_APPROVAL = LEDGER + """
			select line
			from entry
			where what = 'paid'
			  and (agent, round, detail) not in (select agent, round, detail from entry where what = 'approved')
			""";

	private static final String ANSWER_LOST = LEDGER + """
			select line
			from entry
			where what in ('approved', 'declined')
			  and state <> 'cancelled'
			  and (agent, round, detail) not in (select agent, round, detail from entry where what = 'received')
			""";

	private static final String WRONGLY_REFUSED = LEDGER + """
			select line from entry where what = 'unanswered' and detail not in ('TIMED_OUT', 'JOB_ENDED')
			""";

	private static final String NOT_ONE_FAILURE_JOB = """
			select format('%s %s: failure jobs %s', agent.state, agent.id, array_agg(failure_run.state))
			from stored as agent
			left join workhorse.job as failure on failure.options ->> 'failureOf' = cast(agent.id as text)
			left join stored as failure_run on failure_run.id = failure.id
			where agent.type = ?
			group by agent.id, agent.state
			having (agent.state, count(failure.id)) not in (('succeeded', 0), ('cancelled', 1))
			  or bool_or(failure_run.state <> 'succeeded')
			""";

	private static final String HELD = """
			select format('%s: %s', job_id, details -> 'held') from workhorse.job_event where details -> 'held' is not null
			""";

	private static final String SITUATIONS = """
			select
			  count(*) filter (where name = 'invoice-1' and state = 'succeeded') as fallbacks,
			  count(*) filter (where name = 'pay-2') as payments,
			  count(*) filter (where state = 'cancelled') as cancellations
			from stored
			join workhorse.checkpoint on checkpoint.job_id = stored.id
			where stored.type = ?
			""";

	private final Queue<Path> ledgers = new ConcurrentLinkedQueue<>();

	private final AtomicInteger calls = new AtomicInteger();

	@Override
	public void configure(WorkhorseBuilder node) {
		node.workOn(KIND, 3);
	}

	@Override
	public List<HandlerDefinition> handlers(Node node) {
		return List.of(node.handler(KIND, (work, job) -> {
			job.invokeChild(REVIEWER, REVIEWER, work, ChildOptions.defaults().queue(KIND));
			Notes notes = new Notes(Path.of(work.subject()), job.jobId(), job);
			for (int round = 1; round <= ROUNDS; round++) {
				bill(node, job, notes, round);
				payIfApproved(job, notes, round);
			}
			return node.run(work, job);
		}), node.handler(KIND).asFailureHandler().onCancel(), node.handler(REVIEWER, (work, job) -> {
			review(node.workhorse().get(), work, job);
			return node.run(work, job);
		}));
	}

	private static void bill(Node node, JobContext job, Notes notes, int round) {
		try {
			job.effect("charge-" + round, String.class, () -> {
				if (!notes.has("refused", round)) {
					throw new CardRefusedException(notes.add("refused", round, "card"));
				}
				return notes.add("charged", round, "card");
			});
		}
		catch (CardRefusedException ex) {
			node.nature().mayFail(10);
			job.effect("invoice-" + round, String.class, () -> notes.add("invoiced", round, "mail"));
		}
	}

	private static void payIfApproved(JobContext job, Notes notes, int round) {
		Decision decision;
		try {
			decision = job.ask("approval-" + round, round, Decision.class, TIMEOUT);
		}
		catch (WaitTimeoutException ex) {
			return;
		}
		notes.add("received", round, decision.question());
		if (decision.approved()) {
			job.effect("pay-" + round, String.class, () -> notes.add("paid", round, decision.question()));
		}
	}

	// Each run repeats the answers of the earlier ones.
	private static void review(Workhorse workhorse, Work work, JobContext job) {
		UUID agent = workhorse.jobs().find(job.jobId()).orElseThrow().parentId();
		Notes notes = new Notes(Path.of(work.subject()), agent, job);
		Audit audit = new Audit("ada", "Reviewed");
		for (int look = 1; look <= ROUNDS; look++) {
			Shown shown = job.checkpoint("look-" + look, Shown.class, () -> look(workhorse, agent));
			if (shown == null) {
				return;
			}
			boolean approved = work.version() != DECLINES_ONCE || look > 1;
			try {
				workhorse.workflows().answer(shown.question(), new Decision(shown.question(), approved), audit);
				notes.add((approved) ? "approved" : "declined", shown.round(), shown.question());
			}
			catch (AnswerRefusedException ex) {
				notes.add("unanswered", shown.round(), ex.reason());
			}
			if (work.version() == CANCELS) {
				workhorse.jobs().cancel(agent, audit);
				return;
			}
		}
	}

	/**
	 * Find the agent's open question, and come back later if it has none yet.
	 * @return null if the agent has ended
	 */
	private static Shown look(Workhorse workhorse, UUID agent) {
		Optional<Question> open = workhorse.workflows().question(agent);
		if (open.isEmpty() && workhorse.jobs().find(agent).orElseThrow().finishedAt() == null) {
			throw RetryLaterException.withoutAttempt("No question yet", Duration.ofMillis(200));
		}
		return open.map((question) -> new Shown(question.id(), question.content(Integer.class))).orElse(null);
	}

	@Override
	public void call(Caller caller) {
		// an agent is as much work as ten other jobs
		int call = this.calls.incrementAndGet();
		if (call % 2 == 0) {
			return;
		}
		File ledger = org.assertj.core.util.Files.newTemporaryFile();
		ledger.deleteOnExit();
		this.ledgers.add(ledger.toPath());
		caller.ask(KIND, new Work(ledger.getPath(), 1 + call % CANCELS), (work) -> Answer
			.of(caller.queue().enqueueWithResult(KIND, work, EnqueueOptions.defaults().queue(KIND))));
	}

	@Override
	public Map<String, Integer> situations(JdbcTemplate jdbc, Requests requests) {
		return jdbc.queryForObject(SITUATIONS, (row, index) -> Map.of("agents that fell back", row.getInt("fallbacks"),
				"agents that paid", row.getInt("payments"), "steps of cancelled agents", row.getInt("cancellations")),
				KIND);
	}

	@Override
	public void check(Evidence evidence) {
		evidence.checkRequestsThatMayFail(KIND);
		Object lines = this.ledgers.stream().flatMap((ledger) -> linesOf(ledger).stream()).toArray(String[]::new);
		evidence.check("a refused call is not made again after its fallback", CHARGED_AND_INVOICED, lines);
		evidence.check("a risky effect has an accepted answer of its own", PAID_WITHOUT_APPROVAL, lines);
		evidence.check("an accepted answer reaches its handler, unless that is cancelled", ANSWER_LOST, lines);
		evidence.check("an answer is refused only if it is late", WRONGLY_REFUSED, lines);
		evidence.check("an agent succeeds, or is cancelled and has one failure job", NOT_ONE_FAILURE_JOB, KIND);
		evidence.check("unchanged code holds no job", HELD);
	}

	record Decision(UUID question, boolean approved) {
	}

	record Shown(UUID question, int round) {
	}

	/** What one attempt writes into the ledger of an agent. */
	private record Notes(Path ledger, UUID agent, JobContext job) {

		String add(String what, int round, Object detail) {
			long fence = Attempt.of(this.job).lease().fence();
			try {
				Files.writeString(this.ledger, "%s %s %d %d %s%n".formatted(what, this.agent, fence, round, detail),
						StandardOpenOption.APPEND);
				return what;
			}
			catch (IOException ex) {
				throw new UncheckedIOException(ex);
			}
		}

		boolean has(String what, int round) throws IOException {
			return Files.readAllLines(this.ledger)
				.stream()
				.anyMatch((line) -> line.matches("%s \\S+ \\S+ %d .*".formatted(what, round)));
		}

	}

	static final class CardRefusedException extends RuntimeException {

		CardRefusedException(String message) {
			super(message);
		}

	}

}
