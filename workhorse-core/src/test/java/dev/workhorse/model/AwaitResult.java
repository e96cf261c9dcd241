package dev.workhorse.model;

import java.time.Duration;
import java.util.List;

import dev.workhorse.workflow.AwaitTimeoutException;
import dev.workhorse.workflow.JobNotSucceededException;
import dev.workhorse.workflow.Workflows;

/**
 * A caller asks for the result of a job, and gets that of the job or of a successor.
 */
record AwaitResult(String job) implements Step {

	static List<Move> moves() {
		return List.of(Move.sometimes(3, (draw) -> new AwaitResult(draw.job((job) -> true))));
	}

	@Override
	public void run(World world) {
		Job job = world.job(this.job);
		Step.assume(Links.hasOneLine(job));
		Violation.expect(expected(job), answer(world, job), "awaited result", job);
		world.reached("await " + job.state);
	}

	private static Object expected(Job job) {
		Job target = Links.target(job);
		if (target != job && (job.state == Job.State.SUPERSEDED || target.state != Job.State.REMOVED)) {
			return expected(target);
		}
		if (job.isLive()) {
			return Job.State.PENDING;
		}
		return (job.state == Job.State.SUCCEEDED && !job.erased) ? job.result : job.state;
	}

	private static Object answer(World world, Job job) {
		Workflows workflows = world.api().workflows();
		try {
			return workflows.await(job.id, Integer.class, Duration.ofMillis(1));
		}
		catch (AwaitTimeoutException ex) {
			return Job.State.PENDING;
		}
		catch (JobNotSucceededException ex) {
			if (ex.state() == null) {
				return Job.State.REMOVED;
			}
			return Job.State.valueOf(ex.state().name());
		}
	}

}
