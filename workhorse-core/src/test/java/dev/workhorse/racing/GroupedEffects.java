package dev.workhorse.racing;

import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;

import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.PermanentFailureException;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.runtime.WorkhorseBuilder;

import org.springframework.transaction.support.TransactionTemplate;

/**
 * Transactional handlers whose effects arrive together, while one has a value that the
 * database refuses, one is locked, and one is aborted.
 */
final class GroupedEffects implements Feature {

	private static final String QUEUE = "effects";

	private static final String TYPE = "transactional-effects";

	private static final List<String> TAGS = List.of("calm", "refused", "calm", "locked", "calm", "aborted");

	private static final String COMMITTED = "An effect returns only once it is committed";

	private static final String UNHARMED = "An effect is neither failed nor repeated by those beside it";

	private static final String SHARED = "effects that share a commit";

	private final Map<Work, Member> members = new ConcurrentHashMap<>();

	private final Queue<UUID> calls = new ConcurrentLinkedQueue<>();

	private final Set<UUID> refused = ConcurrentHashMap.newKeySet();

	private final Queue<Returned> returned = new ConcurrentLinkedQueue<>();

	private Round round;

	@Override
	public void configure(WorkhorseBuilder node, Round round) {
		this.round = round;
		node.workOn(QUEUE, TAGS.size()).handler(Handlers.handler(round, TYPE, this::handle).inTransaction());
	}

	private void handle(Work work, JobContext job) {
		this.round.application.update("insert into effect values (?)", job.jobId());
		Member member = this.members.get(work);
		try {
			job.effect("charge", String.class, () -> {
				this.calls.add(job.jobId());
				member.begun().countDown();
				Time.await(member.over());
				return member.request().tag;
			});
			this.returned.add(new Returned(job.jobId(),
					this.round.database.jdbc()
						.queryForList("select xmin::text from workhorse.checkpoint where job_id = ?", String.class,
								job.jobId())));
		}
		catch (PermanentFailureException ex) {
			this.refused.add(job.jobId());
		}
	}

	@Override
	public void beforeMove(Caller caller) {
		if (!caller.oneIn(100)) {
			return;
		}
		CountDownLatch begun = new CountDownLatch(TAGS.size());
		CountDownLatch over = new CountDownLatch(1);
		List<Request> group = TAGS.stream()
			.map((tag) -> new Request(this.round.work(caller.random, 0), TYPE, QUEUE, tag))
			.toList();
		group.forEach((request) -> this.members.put(request.work, new Member(request, begun, over)));
		Caller operator = caller.withoutTransaction();
		operator.enqueue("enqueue", group, Request::toEnqueue);
		Time.await(begun);
		new Selection(QUEUE, "aborted").apply(operator, "abort of an effect", BulkAction.abort());
		new TransactionTemplate(this.round.transactionManager).executeWithoutResult((status) -> {
			this.round.application.queryForList("select from workhorse.job_run where job_id = ? for update skip locked",
					group.get(TAGS.indexOf("locked")).job);
			over.countDown();
			Time.spend(50);
		});
	}

	@Override
	public void check(History history, Verdict verdict) {
		Set<String> commits = new HashSet<>();
		for (Returned effect : this.returned) {
			verdict.require(effect.commits().size() == 1, COMMITTED, "", effect.job());
			if (!commits.addAll(effect.commits())) {
				verdict.saw(SHARED);
			}
		}
		for (Member member : this.members.values()) {
			Request request = member.request();
			if (request.tag.equals("calm")) {
				verdict.require(
						!this.refused.contains(request.job) && Collections.frequency(this.calls, request.job) <= 1,
						UNHARMED, "", request.job);
			}
		}
	}

	@Override
	public List<String> expected() {
		return List.of(COMMITTED, UNHARMED, SHARED);
	}

	private record Member(Request request, CountDownLatch begun, CountDownLatch over) {
	}

	private record Returned(UUID job, List<String> commits) {
	}

}
