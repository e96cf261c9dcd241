package dev.workhorse.docs;

import java.time.Duration;
import java.time.Instant;
import java.util.UUID;

import com.github.kagkarlsson.scheduler.ScheduledExecution;
import com.github.kagkarlsson.scheduler.SchedulerClient;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.Idempotency;
import dev.workhorse.Queue;
import dev.workhorse.handler.JobHandler;
import org.jobrunr.jobs.Job;
import org.jobrunr.jobs.JobDetails;
import org.jobrunr.jobs.states.ScheduledState;
import org.jobrunr.jobs.states.StateName;
import org.jobrunr.scheduling.JobScheduler;
import org.jobrunr.storage.Paging.AmountBasedList;
import org.jobrunr.storage.StorageProvider;
import org.quartz.Scheduler;
import org.quartz.SchedulerException;
import org.quartz.SimpleTrigger;
import org.quartz.Trigger.TriggerState;
import org.quartz.TriggerKey;
import org.quartz.impl.matchers.GroupMatcher;

/**
 * Moves the reminders that other schedulers have stored.
 */
class CarryOver {

	private final Queue queue;

	private final StorageProvider storage;

	private final JobScheduler jobRunr;

	private final SchedulerClient dbScheduler;

	private final Scheduler quartz;

	CarryOver(Queue queue, StorageProvider storage, JobScheduler jobRunr, SchedulerClient dbScheduler,
			Scheduler quartz) {
		this.queue = queue;
		this.storage = storage;
		this.jobRunr = jobRunr;
		this.dbScheduler = dbScheduler;
		this.quartz = quartz;
	}

	// tag::copy[]
	UUID start() {
		return this.queue.enqueue("reminders.carry-over", Instant.now().plus(Duration.ofDays(7)));
	}

	private void copy(String oldId, long customerId, Instant due) {
		Idempotency once = Idempotency.key(oldId).scope("carried-over").ttl(Duration.ofDays(365));
		this.queue.enqueue("report.remind", customerId, EnqueueOptions.idempotency(once).runAt(due));
	}
	// end::copy[]

	@JobHandler("reminders.carry-over")
	void fromJobRunr(Instant dueAfter) {
		int all = (int) this.storage.countJobs(StateName.SCHEDULED);
		for (Job job : this.storage.getJobList(StateName.SCHEDULED, AmountBasedList.descOnUpdatedAt(all))) {
			JobDetails call = job.getJobDetails();
			Instant due = job.<ScheduledState>getJobState().getScheduledAt();
			if (due.isAfter(dueAfter) && call.getClassName().equals(JobRunrReports.class.getName())
					&& call.getMethodName().equals("remind")) {
				copy(job.getId().toString(), (Long) call.getJobParameterValues()[0], due);
				this.jobRunr.delete(job.getId(), "Carried over to Workhorse");
			}
		}
	}

	// tag::db-scheduler[]
	@JobHandler("reminders.carry-over")
	void fromDbScheduler(Instant dueAfter) {
		for (ScheduledExecution<Long> old : this.dbScheduler.getScheduledExecutionsForTask("report.remind",
				Long.class)) {
			if (old.getExecutionTime().isAfter(dueAfter)) {
				copy("report.remind/" + old.getTaskInstance().getId(), old.getData(), old.getExecutionTime());
				this.dbScheduler.cancel(old.getTaskInstance());
			}
		}
	}
	// end::db-scheduler[]

	@JobHandler("reminders.carry-over")
	void fromQuartz(Instant dueAfter) throws SchedulerException {
		for (TriggerKey key : this.quartz.getTriggerKeys(GroupMatcher.triggerGroupEquals("reminders"))) {
			if (this.quartz.getTrigger(key) instanceof SimpleTrigger once && once.getRepeatCount() == 0
					&& once.getStartTime().toInstant().isAfter(dueAfter)
					&& this.quartz.getTriggerState(key) == TriggerState.NORMAL) {
				long customerId = this.quartz.getJobDetail(once.getJobKey()).getJobDataMap().getLong("customer");
				copy(key.toString(), customerId, once.getStartTime().toInstant());
				this.quartz.unscheduleJob(key);
			}
		}
	}

}
