package dev.workhorse.chaos;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;

import javax.sql.DataSource;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.JobKey;
import dev.workhorse.JobType;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.PermanentFailureException;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.operations.start.StartRequest;
import dev.workhorse.internal.operations.start.StartResult;
import dev.workhorse.internal.view.DeadLetterFilter;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.JobDetails;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.runtime.WorkhorseBuilder;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Jobs that fail because of their payload. Operators race to start a corrected copy of
 * each, or to run all dead letters again. The payloads have no key, an idempotency key,
 * or a key that is held while the job is unfinished.
 */
final class CopyTraffic implements Traffic {

	private static final String KIND = "copied";

	private static final String KEYED = "copied-keyed";

	private static final String SHARED = "copied-shared";

	/** The version that fails. Each copy has another. */
	private static final int WRONG = 0;

	private static final Audit AUDIT = new Audit("chaos", "wrong payload");

	private static final DeadLetterFilter LETTERS = DeadLetterFilter.all().inQueue(KIND);

	static final String TABLES = """
			create view copy as
			select id, type, queue, tags, cast(options #>> '{started,copyOf}' as uuid) as original
			from workhorse.job
			where options #> '{started,copyOf}' is not null;
			""";

	private static final String TWO_SUCCESSORS = """
			select format('%s: %s', original, array_agg(concat(kind, ' ', id)))
			from (
			  select original, id, 'copy' as kind from copy
			  union all
			  select redrive_of, id, 'redrive' from workhorse.job where queue = ? and redrive_of is not null
			) as successor
			group by original
			having count(*) > 1
			""";

	private static final String HALF_COPIED = """
			select format('%s %s, dismissed: %s', job.type, job.id, dismissed)
			from workhorse.job
			join workhorse.job_outcome on job_id = job.id
			where job.queue = ? and dismissed <> (job.id in (select original from copy))
			""";

	private static final String OTHER_WORK = """
			select format('%s %s in %s with %s: %s', copy.type, copy.id, copy.queue, copy.tags, stored.state)
			from copy
			join stored using (id)
			join workhorse.job on job.id = copy.original
			where (copy.queue, copy.tags, stored.state) is distinct from (job.queue, job.tags, 'succeeded')
			""";

	private final Map<DataSource, Workhorse> operatorNodes = new ConcurrentHashMap<>();

	// A copy is read as the payload class of its handler, which only a started node
	// knows.
	private static Workhorse startOperatorNode(DataSource dataSource) {
		WorkhorseBuilder builder = ChaosWorker.configure(Workhorse.builder(dataSource)).manual();
		forEachType((work, job) -> {
			throw new IllegalStateException("This node runs no jobs");
		}).forEach(builder::handler);
		Workhorse node = builder.build();
		node.start();
		return node;
	}

	private static List<HandlerDefinition> forEachType(BiFunction<Work, JobContext, UUID> handler) {
		return List.of(HandlerDefinition.of(KIND, Work.class, handler::apply),
				HandlerDefinition.of(KEYED, Keyed.class,
						(keyed, job) -> handler.apply(new Work(keyed.subject(), keyed.version()), job)),
				HandlerDefinition.of(SHARED, Shared.class,
						(shared, job) -> handler.apply(new Work(shared.subject(), shared.version()), job)));
	}

	@Override
	public void configure(WorkhorseBuilder node) {
		node.workOn(KIND, 2);
	}

	@Override
	public List<HandlerDefinition> handlers(Node node) {
		return forEachType((work, job) -> {
			UUID run = node.run(work, job);
			if (work.version() == WRONG) {
				throw new PermanentFailureException("needs a correction");
			}
			return run;
		});
	}

	@Override
	public void call(Caller caller) {
		if (caller.chance(40)) {
			String subject = Caller.fresh(KIND).subject();
			switch (caller.random().nextInt(3)) {
				case 0 -> enqueue(caller, KIND, subject, new Work(subject, WRONG));
				case 1 -> enqueue(caller, KEYED, subject, new Keyed(subject, WRONG));
				default -> enqueue(caller, SHARED, subject, new Shared(subject, WRONG));
			}
		}
		else if (caller.chance(15)) {
			caller.maintain(KIND, () -> caller.jobs().redriveAll(LETTERS, "chaos", AUDIT, false));
		}
		else {
			caller.maintain(KIND,
					() -> caller.jobs()
						.deadLetters(LETTERS, null, 2)
						.items()
						.forEach((letter) -> copy(caller, letter.id())));
		}
	}

	private static void enqueue(Caller caller, String type, String subject, Object payload) {
		EnqueueOptions options = EnqueueOptions.defaults().queue(KIND).tags(subject);
		caller.ask(type, new Work(subject, WRONG),
				(work) -> Answer.of(caller.queue().enqueueWithResult(type, payload, options)));
	}

	private void copy(Caller caller, UUID letter) {
		Workhorse node = this.operatorNodes.computeIfAbsent(caller.dataSource(), CopyTraffic::startOperatorNode);
		JobDetails original = caller.jobs().find(letter).orElseThrow();
		Work corrected = new Work(original.tags().get(0), Caller.number());
		String payload = "{\"subject\": \"%s\", \"version\": %d}".formatted(corrected.subject(), corrected.version());
		StartRequest request = new StartRequest("copy-" + corrected.version(), original.type(), payload, letter, true,
				null, AUDIT);
		caller.ask(original.type(), corrected, (work) -> {
			StartResult result = Internals.of(node).jobStarts().start(request);
			return new Answer(result.jobId(), result.outcome().label());
		});
	}

	@Override
	public void stop(Workhorse workhorse) {
		this.operatorNodes.values().forEach((node) -> node.stop(Duration.ZERO));
	}

	@Override
	public void check(Evidence evidence) {
		List.of(KIND, KEYED, SHARED).forEach(evidence::checkRequestsThatMayFail);
		evidence.check("a dead letter is copied or run again, and only once", TWO_SUCCESSORS, KIND);
		evidence.check("a dead letter is dismissed if and only if it was copied", HALF_COPIED, KIND);
		evidence.check("a corrected copy keeps its queue and tags, and succeeds", OTHER_WORK);
	}

	@Override
	public Map<String, Integer> situations(JdbcTemplate jdbc, Requests requests) {
		String copies = "select count(*) from copy where type = ?";
		return Map.of("copies without a key", jdbc.queryForObject(copies, Integer.class, KIND),
				"copies with an idempotency key", jdbc.queryForObject(copies, Integer.class, KEYED),
				"copies with a while-unfinished key", jdbc.queryForObject(copies, Integer.class, SHARED));
	}

	@JobType(KEYED)
	record Keyed(@JobKey String subject, int version) {
	}

	@JobType(value = SHARED, keyWhileUnfinished = true)
	record Shared(@JobKey String subject, int version) {
	}

}
