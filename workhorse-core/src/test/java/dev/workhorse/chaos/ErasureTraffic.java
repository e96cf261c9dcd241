package dev.workhorse.chaos;

import java.time.Duration;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueOutcome;
import dev.workhorse.EnqueueResult;
import dev.workhorse.Queue;
import dev.workhorse.handler.ChildOptions;
import dev.workhorse.handler.Handler;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.HandlerRetention;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.Subscription;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.JobFilter;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.Jobs;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.runtime.WorkhorseBuilder;
import dev.workhorse.testsupport.Polling;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * People whose jobs spread their name over steps, children and events. Some are erased
 * while those jobs run, or after retention has removed the one with their tag and
 * concurrency key.
 */
final class ErasureTraffic implements Traffic {

	/** The jobs of people who stay. */
	private static final String KEPT = "customer";

	/** Holds a key, so retention keeps it. */
	private static final String ORDER = "forgotten-order";

	/** Is removed as soon as it has succeeded. */
	private static final String VISIT = "forgotten-visit";

	private static final String REMINDER = "reminder";

	private static final String COPY = "copy";

	private static final String EVENT = "copied";

	private static final String DATA_LEFT = """
			select distinct format('%s in %s', found.name[1], relname)
			from (select relname from pg_class where relnamespace = to_regnamespace('workhorse') and relkind = 'r' offset 0)
			  as stored_table
			cross join query_to_xml(
			  format('select cast(t as text) from workhorse.%I as t where cast(t as text) ~ %L', relname, 'person-'),
			  false, false, 'rows'
			) as content
			cross join regexp_matches(cast(content as text), 'person-[0-9]+', 'g') as found (name)
			where found.name[1] in (select unnest(cast(? as text[])))
			""";

	private static final String ORIGINS_LEFT = """
			select format('%s for %s', origin_id, heir_id)
			from workhorse.job_origin
			where origin_id in (select job_id from effect where subject in (select unnest(cast(? as text[]))))
			  and heir_id in (select id from workhorse.job union all select id from workhorse.event)
			""";

	private static final String OTHERS_ERASED = """
			select format('%s %s', type, id)
			from stored
			where erased
			  and (
			    type not in (?, ?, ?, ?)
			    or exists (select from effect where job_id = stored.id and subject not like 'person-%')
			  )
			""";

	private static final String RELATIVES_LOST = """
			select format('%s has no %s', subject, relative.type)
			from stored
			cross join (values (?), (?)) as relative (type)
			where stored.type = ? and state = 'succeeded'
			except
			select format('%s has no %s', subject, type) from stored where state = 'succeeded'
			""";

	private final Deque<Person> waiting = new ConcurrentLinkedDeque<>();

	private final List<Person> erased = new CopyOnWriteArrayList<>();

	private final Deque<String> wrongAnswers = new ConcurrentLinkedDeque<>();

	private final AtomicInteger erasedAfterRetention = new AtomicInteger();

	@Override
	public void configure(WorkhorseBuilder node) {
		node.maintenanceInterval(Duration.ofSeconds(1));
	}

	@Override
	public List<HandlerDefinition> handlers(Node node) {
		Handler<Work> spread = (work, job) -> spread(node, work, job);
		return List.of(node.handler(KEPT, spread), node.handler(ORDER, spread),
				node.handler(VISIT, spread).retention(new HandlerRetention(Duration.ZERO, null, null)),
				node.handler(REMINDER), node.handler(COPY).subscribedTo(Subscription.to(EVENT)));
	}

	private static UUID spread(Node node, Work work, JobContext job) {
		job.log(work.subject());
		job.progress(work);
		UUID run = node.run(work, job);
		job.checkpoint("look up " + work.subject(), Work.class, () -> work);
		job.invokeChild("remind", REMINDER, work, ChildOptions.defaults().delay(Duration.ofSeconds(1)));
		job.checkpoint("emit", UUID.class, () -> job.emit(EVENT, work));
		return run;
	}

	@Override
	public void call(Caller caller) {
		switch (caller.random().nextInt(6)) {
			case 0 -> caller.ask(KEPT, Caller.fresh(KEPT), (work) -> Answer
				.of(caller.queue().enqueueWithResult(KEPT, work, EnqueueOptions.defaults().tags(work.subject()))));
			case 1, 2 -> caller.maintain(ORDER, () -> this.waiting.add(arrive(caller)));
			case 3 -> caller.maintain(ORDER, () -> {
				Person person = arrive(caller);
				caller.pause(200);
				erase(caller.jobs(), person);
			});
			case 4 -> caller.maintain(ORDER, () -> eraseOldest(caller.jobs()));
			default -> caller.maintain(ORDER, () -> {
				if (!this.erased.isEmpty()) {
					repeat(caller.queue(), this.erased.get(caller.random().nextInt(this.erased.size())));
				}
			});
		}
	}

	// If an answer is lost, the request may still arrive after an erasure, so that person
	// is never erased.
	private static Person arrive(Caller caller) {
		Work work = Caller.fresh("person");
		return new Person(work, order(caller.queue(), work).jobId(), caller.queue()
			.enqueue(VISIT, work, EnqueueOptions.defaults().tags(work.subject()).concurrencyKey(work.subject())));
	}

	private static EnqueueResult order(Queue queue, Work work) {
		return queue.enqueueWithResult(ORDER, work,
				EnqueueOptions.idempotencyKey(work.subject()).tags(work.subject()).concurrencyKey(work.subject()));
	}

	private void eraseOldest(Jobs jobs) {
		Person person = this.waiting.poll();
		if (person != null) {
			erase(jobs, person);
		}
	}

	private void erase(Jobs jobs, Person person) {
		try {
			boolean removed = jobs.find(person.visit()).isEmpty();
			String name = person.work().subject();
			JobSearch search = (name.hashCode() % 2 == 0) ? JobSearch.all().withConcurrencyKey(name)
					: JobSearch.of(JobFilter.all().tagged(name));
			jobs.erase(search, new Audit("chaos", "asked"));
			this.erased.add(person);
			this.erasedAfterRetention.addAndGet((removed) ? 1 : 0);
		}
		catch (RuntimeException ex) {
			this.waiting.add(person);
			throw ex;
		}
	}

	private void repeat(Queue queue, Person person) {
		EnqueueResult answer = order(queue, person.work());
		if (answer.outcome() != EnqueueOutcome.REPLAYED || !answer.jobId().equals(person.order())) {
			this.wrongAnswers.add(person + ": " + answer);
		}
	}

	// The pool may still have broken connections.
	@Override
	public void stop(Workhorse workhorse) {
		Polling.await("the last erasures").until(() -> {
			try {
				while (!this.waiting.isEmpty()) {
					eraseOldest(workhorse.jobs());
				}
				this.erased.forEach((person) -> repeat(workhorse.queue(), person));
				return true;
			}
			catch (RuntimeException ex) {
				if (!Outages.explain(ex)) {
					throw ex;
				}
				return false;
			}
		});
	}

	@Override
	public Map<String, Integer> situations(JdbcTemplate jdbc, Requests requests) {
		return Map.of("erased people", this.erased.size());
	}

	@Override
	public void check(Evidence evidence) {
		System.out.printf("Erased: %d people, %s after retention%n", this.erased.size(), this.erasedAfterRetention);
		Object names = this.erased.stream().map((person) -> person.work().subject()).toArray(String[]::new);
		Object answers = this.wrongAnswers.toArray(String[]::new);
		evidence.check("erased data is in no table", DATA_LEFT, names);
		evidence.check("no hash of erased data is inherited", ORIGINS_LEFT, names);
		evidence.check("an erased job answers its repeats", "select unnest(cast(? as text[]))", answers);
		evidence.check("nobody else is erased", OTHERS_ERASED, ORDER, VISIT, REMINDER, COPY);
		evidence.check("others keep their children and events", RELATIVES_LOST, REMINDER, COPY, KEPT);
		evidence.checkRequests(KEPT);
	}

	private record Person(Work work, UUID order, UUID visit) {
	}

}
