package dev.workhorse.docs.crawl;

import java.time.Duration;
import java.util.List;
import java.util.UUID;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.EnqueueResult;
import dev.workhorse.Idempotency;
import dev.workhorse.Queue;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.Jobs;
import dev.workhorse.operations.SearchHit;
import dev.workhorse.workflow.Workflows;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

// tag::groups[]
@Component
class OpenGroups {

	// Longer than any group runs: a member's key also keeps it stored, to be counted.
	private static final Duration TTL = Duration.ofDays(7);

	// end::groups[]
	private final Queue queue;

	private final Workflows workflows;

	private final Jobs jobs;

	private final JdbcTemplate jdbc;

	OpenGroups(Queue queue, Workflows workflows, Jobs jobs, JdbcTemplate jdbc) {
		this.queue = queue;
		this.workflows = workflows;
		this.jobs = jobs;
		this.jdbc = jdbc;
	}

	// tag::groups[]
	@Transactional
	void open(String group, String type, String firstId, String callback) {
		if (this.jdbc.update("insert into job_group values (?) on conflict do nothing", group) == 1) {
			add(group, type, List.of(firstId));
			this.queue.enqueue("group.check", new Tally(group, callback, 0, 0));
		}
	}

	@Transactional
	void add(String group, String type, List<String> ids) {
		List<EnqueueRequest> requests = ids.stream().map((id) -> {
			Idempotency key = Idempotency.key(id).scope(type + " in " + group).ttl(TTL);
			return new EnqueueRequest(type, new Member(group, id), EnqueueOptions.idempotency(key));
		}).toList();
		UUID[] added = this.queue.enqueueAll(requests)
			.stream()
			.filter(EnqueueResult::isAccepted)
			.map(EnqueueResult::jobId)
			.toArray(UUID[]::new);
		this.jdbc.update("insert into group_member select ?, unnest(?)", group, added);
	}

	// Runs once the members that the previous check took have ended. All that they have
	// added is in the table by then, so the group is over if none is left.
	@JobHandler(value = "group.check", transactional = true)
	void check(Tally before, JobContext job) {
		List<UUID> next = this.jdbc.queryForList("""
				delete from group_member where group_name = ? and job_id = any (array(
				  select job_id from group_member where group_name = ? order by job_id limit 1000
				)) returning job_id""", UUID.class, before.group(), before.group());
		Tally tally = new Tally(before.group(), before.callback(), before.members() + next.size(),
				before.succeeded() + this.workflows.progress(job.jobId()).succeeded());
		if (next.isEmpty()) {
			this.queue.enqueue(tally.callback(), tally);
			return;
		}
		// afterEnd refuses a job that was purged
		List<UUID> stored = this.jobs.stream(JobSearch.all().among(next)).map(SearchHit::id).toList();
		this.queue.enqueue("group.check", tally, EnqueueOptions.defaults().afterEnd(stored).priority(100));
	}

	record Member(String group, String id) {
	}

	record Tally(String group, String callback, long members, long succeeded) {
	}

}
// end::groups[]
