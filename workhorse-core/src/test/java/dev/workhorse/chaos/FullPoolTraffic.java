package dev.workhorse.chaos;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.JobContext;
import dev.workhorse.internal.worker.attempt.Attempt;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.runtime.WorkhorseBuilder;
import dev.workhorse.testsupport.TestSeed;

import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.linesOf;

/**
 * Transactional handlers with one effect and with three, on a small pool that they share
 * with their worker and with a {@link Rush} of requests. The other system is a file for
 * each job.
 */
final class FullPoolTraffic implements Traffic {

	/** The worker listens on one of them. */
	static final int CONNECTIONS = 5;

	static final String TABLES = "create table purchase (job_id uuid not null, id uuid not null);";

	/** Outlasts most rushes, which also keep the heartbeat from getting a connection. */
	private static final Duration LEASE = Duration.ofSeconds(6);

	private static final String QUEUE = "purchases";

	private static final String ONE_EFFECT = "purchase";

	private static final String THREE_EFFECTS = "purchase-in-steps";

	private static final String LINES = """
			with line as (
			  select
			    word[1] as what, stored.id as job_id, word[3] as fence, cast(word[4] as integer) as attempt,
			    cast(word[5] as integer) as step, word[6] as value, cast(word[7] as timestamptz) as at
			  from unnest(cast(? as text[])) as text
			  cross join lateral string_to_array(text, ' ') as word
			  join stored on stored.id = cast(word[2] as uuid)
			),
			call as (
			  select
			    line.*,
			    exists (
			      select from workhorse.job_event
			      where job_id = line.job_id and kind = 'lease-expired' and details ->> 'fence' = line.fence
			    ) as lost_lease
			  from line
			  where what = 'called'
			)
			""";

	private static final String BEGUN_TOO_EARLY = LINES + """
			select call::text
			from call
			where step > 1
			  and not exists (
			    select from workhorse.checkpoint
			    where job_id = call.job_id and name = 'step ' || call.step - 1 and stored_at < call.at
			  )
			""";

	private static final String REPEATED = LINES + """
			select format('job %s, fence %s: steps %s', job_id, fence, array_agg(step))
			from call
			where not exists (
			  select from workhorse.checkpoint
			  where job_id = call.job_id and name = 'step ' || call.step and value #>> '{}' = call.value
			)
			group by job_id, fence, lost_lease
			having count(*) > case when lost_lease then 1 else 0 end
			""";

	private static final String ORDER_DOES_NOT_EXIST = LINES + """
			select call::text
			from call
			join stored on stored.id = call.job_id
			where stored.type = 'purchase'
			  and not exists (select from purchase where job_id = call.job_id and id::text = call.value)
			  and not lost_lease
			  and not exists (select from line where what = 'cut-off' and job_id = call.job_id and fence = call.fence)
			  and (
			    exists (select from line where what = 'rolled-back' and job_id = call.job_id and fence = call.fence)
			    or not exists (
			      select from workhorse.job_event
			      where job_id = call.job_id and kind = 'attempt-failed' and attempt = call.attempt
			    )
			  )
			""";

	private static final String NOT_ONE_ORDER = """
			select format('%s has %s orders', stored.id, count(purchase.id))
			from stored
			left join purchase on purchase.job_id = stored.id
			where stored.type in (?, ?)
			group by stored.id
			having count(purchase.id) <> 1
			""";

	private final Queue<Path> files = new ConcurrentLinkedQueue<>();

	private final Path directory;

	/**
	 * Create it.
	 * @param directory the directory for the files, which exists
	 */
	FullPoolTraffic(Path directory) {
		this.directory = directory;
	}

	@Override
	public void configure(WorkhorseBuilder node) {
		node.lease(LEASE).workOn(QUEUE, 3);
	}

	@Override
	public List<HandlerDefinition> handlers(Node node) {
		Shop shop = new Shop(node, new Rush(node.jdbc().getDataSource(), CONNECTIONS, () -> Files.exists(endMarker())));
		return List.of(node.handler(ONE_EFFECT, shop::chargeOrder).inTransaction(),
				node.handler(THREE_EFFECTS, shop::fulfil).inTransaction());
	}

	private static void note(String what, Work work, JobContext job, int step, UUID value) {
		String line = "%s %s %d %d %d %s %s%n".formatted(what, job.jobId(), Attempt.of(job).lease().fence(),
				job.attempt(), step, value, Instant.now());
		write(Path.of(work.subject()), line);
	}

	private static void write(Path file, String text) {
		try {
			Files.writeString(file, text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	@Override
	public void call(Caller caller) {
		String type = (caller.chance(50)) ? ONE_EFFECT : THREE_EFFECTS;
		Path file = this.directory.resolve("purchase-" + Caller.number());
		write(file, "");
		this.files.add(file);
		caller.ask(type, new Work(file.toString(), 1), (work) -> Answer
			.of(caller.queue().enqueueWithResult(type, work, EnqueueOptions.defaults().queue(QUEUE))));
	}

	@Override
	public void stop(Workhorse workhorse) {
		write(endMarker(), "");
	}

	private Path endMarker() {
		return this.directory.resolve("end");
	}

	/**
	 * How often each event was noted.
	 */
	Map<String, Long> counts() {
		return lines().stream()
			.collect(Collectors.groupingBy((line) -> line.substring(0, line.indexOf(' ')), TreeMap::new,
					Collectors.counting()));
	}

	private List<String> lines() {
		return this.files.stream().flatMap((file) -> linesOf(file).stream()).toList();
	}

	@Override
	public Map<String, Integer> situations(JdbcTemplate jdbc, Requests requests) {
		return Map.of("effects in a full pool", counts().getOrDefault("rush", 0L).intValue());
	}

	@Override
	public void check(Evidence evidence) {
		List.of(ONE_EFFECT, THREE_EFFECTS).forEach(evidence::checkRequests);
		Object lines = lines().toArray(String[]::new);
		evidence.check("no effect begins while an earlier one is not stored", BEGUN_TOO_EARLY, lines);
		evidence.check("a lost lease repeats at most one call, and nothing else repeats any", REPEATED, lines);
		evidence.check("the only effect charges the order that commits, unless its attempt was broken",
				ORDER_DOES_NOT_EXIST, lines);
		evidence.check("each purchase commits one order", NOT_ONE_ORDER, ONE_EFFECT, THREE_EFFECTS);
	}

	/**
	 * The handlers.
	 */
	private record Shop(Node node, Rush rush) {

		UUID chargeOrder(Work work, JobContext job) {
			call(work, job, 1, order(job));
			return this.node.effects().record(work, job, this.node.name());
		}

		UUID fulfil(Work work, JobContext job) {
			order(job);
			for (int step = 1; step <= 3; step++) {
				call(work, job, step, UUID.randomUUID());
			}
			this.node.nature().mayFail(5);
			return this.node.effects().record(work, job, this.node.name());
		}

		private UUID order(JobContext job) {
			String insert = "insert into purchase values (?, gen_random_uuid()) returning id";
			return job.checkpoint("order", UUID.class,
					() -> this.node.jdbc().queryForObject(insert, UUID.class, job.jobId()));
		}

		private void call(Work work, JobContext job, int step, UUID value) {
			long start = System.nanoTime();
			try {
				job.effect("step " + step, UUID.class, () -> {
					note("called", work, job, step, value);
					LockSupport.parkNanos(TestSeed.shared().nextInt(10_000_000));
					if (this.rush.beginIfDue()) {
						note("rush", work, job, step, value);
					}
					return value;
				});
			}
			catch (Error ex) {
				note((hasConnection()) ? "rolled-back" : "cut-off", work, job, step, value);
				throw ex;
			}
			if (System.nanoTime() - start >= EffectTraffic.WAIT_FOR_A_CONNECTION.toNanos()) {
				note("continued", work, job, step, value);
			}
		}

		private boolean hasConnection() {
			try {
				this.node.jdbc().execute("select 1");
				return true;
			}
			catch (DataAccessException ex) {
				return false;
			}
		}

	}

}
