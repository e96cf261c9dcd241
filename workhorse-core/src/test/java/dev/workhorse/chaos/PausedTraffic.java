package dev.workhorse.chaos;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.InvalidRequestException;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.PartPause;
import dev.workhorse.operations.PartPauses;
import dev.workhorse.operations.QueuePart;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.runtime.WorkhorseBuilder;
import dev.workhorse.testsupport.Polling;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Concurrency keys of an ordered queue that an operator pauses before their jobs come. A
 * subject is such a key, and ends with the time before which it is not resumed.
 */
final class PausedTraffic implements Traffic {

	private static final String KIND = "paused";

	private static final Audit AUDIT = new Audit("ada", "Chaos");

	private static final Duration LENGTH = Duration.ofMillis(500);

	private static final String CLAIMS = """
			with claimed as (
			  select
			    subject, version, claim.at, stored.created_at,
			    to_timestamp(cast(split_part(subject, '@', 2) as bigint) / 1000.0) as paused_until
			  from stored
			  join claim on claim.job_id = stored.id
			  where stored.type = ?
			)
			""";

	private static final String TOO_EARLY = CLAIMS + """
			select format('%s %s at %s', subject, version, at) from claimed where at < paused_until
			""";

	private static final String OVERTAKEN = CLAIMS + """
			select format('%s: version %s overtook %s', subject, later.version, earlier.version)
			from claimed as earlier
			join claimed as later using (subject)
			where earlier.version < later.version and later.at <= earlier.at
			""";

	@Override
	public void configure(WorkhorseBuilder node) {
		node.workOn(KIND, 2).ordered(KIND);
	}

	@Override
	public List<HandlerDefinition> handlers(Node node) {
		return List.of(node.handler(KIND));
	}

	@Override
	public void call(Caller caller) {
		Instant until = Instant.ofEpochMilli(Instant.now().plus(LENGTH).toEpochMilli());
		String subject = Caller.fresh(KIND).subject() + "@" + until.toEpochMilli();
		QueuePart part = QueuePart.ofTypeAndKey(KIND, KIND, subject);
		caller.maintain(KIND, () -> {
			resumeOverdue(caller.jobs().partPauses());
			pause(caller, part, until);
			EnqueueOptions options = EnqueueOptions.defaults().queue(KIND).concurrencyKey(subject);
			List<Work> works = IntStream.rangeClosed(1, 3).mapToObj((version) -> new Work(subject, version)).toList();
			caller.askAll(KIND, works,
					(all) -> caller.queue()
						.enqueueAll(all.stream().map((work) -> new EnqueueRequest(KIND, work, options)).toList())
						.stream()
						.map(Answer::of)
						.toList());
		});
	}

	private static void pause(Caller caller, QueuePart part, Instant until) {
		if (caller.chance(50)) {
			caller.jobs().partPauses().pause(part, AUDIT);
			return;
		}
		try {
			caller.jobs().partPauses().pause(part, until, AUDIT);
		}
		catch (InvalidRequestException ex) {
			// A call that a fault has delayed may find that its time has passed.
			if (until.isAfter(Instant.now())) {
				throw ex;
			}
		}
	}

	private static void resumeOverdue(PartPauses pauses) {
		for (PartPause pause : pauses.list()) {
			if (pause.until() == null && end(pause).isBefore(Instant.now())) {
				pauses.resume(pause.part(), AUDIT);
			}
		}
	}

	private static Instant end(PartPause pause) {
		String subject = pause.part().concurrencyKey();
		return Instant.ofEpochMilli(Long.parseLong(subject.substring(subject.indexOf('@') + 1)));
	}

	@Override
	public void stop(Workhorse workhorse) {
		PartPauses pauses = workhorse.jobs().partPauses();
		Polling.await("the resume of all keys").ignoreExceptionsMatching(Outages::explain).until(() -> {
			resumeOverdue(pauses);
			return pauses.list().stream().allMatch((pause) -> pause.until() != null);
		});
	}

	@Override
	public Map<String, Integer> situations(JdbcTemplate jdbc, Requests requests) {
		return Map.of("job that has waited for a pause", jdbc.queryForObject(
				CLAIMS + "select count(*) from claimed where created_at < paused_until", Integer.class, KIND));
	}

	@Override
	public void check(Evidence evidence) {
		evidence.checkRequests(KIND);
		evidence.check("no paused job is claimed", TOO_EARLY, KIND);
		evidence.check("paused jobs keep their order", OVERTAKEN, KIND);
	}

}
