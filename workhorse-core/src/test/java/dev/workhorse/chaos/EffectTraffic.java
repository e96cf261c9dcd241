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
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.PermanentFailureException;
import dev.workhorse.internal.worker.attempt.Attempt;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.linesOf;

/**
 * Handlers with three effects: without a transaction, in their own, and in that of the
 * job. The other system is a file for each job, so it works while the database is away.
 * Transactional jobs come in bursts, so that their effects share commits, also with
 * values that the database refuses.
 */
final class EffectTraffic implements Traffic {

	private static final UUID BAD_VALUE = new UUID(0, 0);

	static final String REFUSAL = "alter table workhorse.checkpoint add check (value #>> '{}' <> '%s');"
		.formatted(BAD_VALUE);

	private static final int BURST = 4;

	/**
	 * After this time, a handler in the job's transaction continues, and leaves the value
	 * to its commit.
	 */
	static final Duration WAIT_FOR_A_CONNECTION = Duration.ofSeconds(2);

	private static final String PLAIN = "effects";

	private static final String OWN_TRANSACTION = "effects-in-own-transaction";

	private static final String TRANSACTIONAL = "effects-in-transaction";

	private static final String REFUSED = "effect-with-a-refused-value";

	private static final List<String> TYPES = List.of(PLAIN, OWN_TRANSACTION, TRANSACTIONAL);

	private static final String NOT_STORED = """
			select line
			from unnest(cast(? as text[])) as line
			cross join lateral string_to_array(line, ' ') as word
			join stored on stored.id = cast(word[2] as uuid)
			left join workhorse.checkpoint on checkpoint.job_id = stored.id and checkpoint.name = word[4]
			where word[1] = ?
			  and checkpoint.value #>> '{}' is distinct from word[5]
			""";

	private static final String FORGOTTEN_UNDER_A_LEASE = NOT_STORED + """
			  and not exists (
			    select
			    from workhorse.job_event
			    where job_event.job_id = stored.id and kind = 'lease-expired' and details ->> 'fence' = word[3]
			  )
			""";

	private final Queue<Path> files = new ConcurrentLinkedQueue<>();

	@Override
	public List<HandlerDefinition> handlers(Node node) {
		TransactionTemplate own = new TransactionTemplate(
				new DataSourceTransactionManager(node.jdbc().getDataSource()));
		return List.of(node.handler(PLAIN, (work, job) -> fulfil(node, work, job)),
				node.handler(OWN_TRANSACTION, (work, job) -> own.execute((status) -> fulfil(node, work, job))),
				node.handler(TRANSACTIONAL, (work, job) -> fulfil(node, work, job)).inTransaction(),
				node.handler(REFUSED, (work, job) -> storeRefusedValue(node, work, job)).inTransaction());
	}

	private static UUID fulfil(Node node, Work work, JobContext job) {
		for (String step : List.of("reserve", "charge", "ship")) {
			long start = System.nanoTime();
			UUID value = job.effect(step, UUID.class, () -> {
				node.nature().work();
				return note("called", work, job, step, UUID.randomUUID());
			});
			boolean mayBeUnstored = job.type().equals(TRANSACTIONAL)
					&& System.nanoTime() - start >= WAIT_FOR_A_CONNECTION.toNanos();
			note((mayBeUnstored) ? "continued" : "used", work, job, step, value);
		}
		return node.run(work, job);
	}

	// As a dead letter, the job would be redriven without end. If the effect does not
	// fail, the result names no run, which Evidence.checkRuns reports.
	private static UUID storeRefusedValue(Node node, Work work, JobContext job) {
		try {
			return job.effect("reserve", UUID.class, () -> BAD_VALUE);
		}
		catch (PermanentFailureException ex) {
			return node.run(work, job);
		}
	}

	private static UUID note(String what, Work work, JobContext job, String step, UUID value) {
		String line = "%s %s %d %s %s%n".formatted(what, job.jobId(), Attempt.of(job).lease().fence(), step, value);
		try {
			Files.writeString(Path.of(work.subject()), line, StandardOpenOption.APPEND);
			return value;
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	@Override
	public void call(Caller caller) {
		String type = TYPES.get(caller.random().nextInt(TYPES.size()));
		List<Work> works = Stream.generate(this::newWork).limit(type.equals(TRANSACTIONAL) ? BURST : 1).toList();
		List<EnqueueRequest> requests = works.stream().map((work) -> new EnqueueRequest(type, work)).toList();
		caller.askAll(type, works, (asked) -> caller.queue().enqueueAll(requests).stream().map(Answer::of).toList());
		if (type.equals(TRANSACTIONAL)) {
			caller.ask(REFUSED, Caller.fresh(REFUSED),
					(work) -> Answer.of(caller.queue().enqueueWithResult(REFUSED, work, EnqueueOptions.defaults())));
		}
	}

	private Work newWork() {
		File file = org.assertj.core.util.Files.newTemporaryFile();
		file.deleteOnExit();
		this.files.add(file.toPath());
		return new Work(file.getPath(), 1);
	}

	@Override
	public Map<String, Integer> situations(JdbcTemplate jdbc, Requests requests) {
		return Map.of("effects that shared a commit",
				jdbc.queryForObject(
						"select count(*) - count(distinct xmin::text) from workhorse.checkpoint where name = 'reserve'",
						Integer.class));
	}

	@Override
	public void check(Evidence evidence) {
		TYPES.forEach(evidence::checkRequests);
		evidence.checkRequestsThatMayFail(REFUSED);
		String[] lines = this.files.stream().flatMap((file) -> linesOf(file).stream()).toArray(String[]::new);
		assertThat(lines).as("calls of effects").isNotEmpty();
		evidence.check("a handler gets past an effect only once its value is stored", NOT_STORED, lines, "used");
		evidence.check("a call is repeated only if its attempt lost the lease", FORGOTTEN_UNDER_A_LEASE, lines,
				"called");
	}

}
