package dev.workhorse.model;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.UUID;

import dev.workhorse.handler.ChildFailedException;
import dev.workhorse.handler.ChildOptions;
import dev.workhorse.handler.PermanentFailureException;

/** Starting children, waiting for them, and cancelling them with their parent. */
final class Children {

	private final World world;

	/** Parents whose children the promoter has to cancel. */
	private final List<Job> ended = new ArrayList<>();

	Children(World world) {
		this.world = world;
	}

	static boolean haveEnded(Job parent) {
		return parent.children.values().stream().noneMatch(Job::isLive);
	}

	void onEnd(Job job) {
		if (job.state != Job.State.SUCCEEDED && job.state != Job.State.FAILED && !job.children.isEmpty()) {
			this.ended.add(job);
			job.children.values().forEach((child) -> child.abandoned = child.cancelWithParent);
		}
	}

	boolean cancelOrphans() {
		List<Job> parents = List.copyOf(this.ended);
		parents.forEach(this::cancelWith);
		return !parents.isEmpty();
	}

	void cancelWith(Job parent) {
		this.ended.remove(parent);
		for (Job child : parent.children.values()) {
			if (child.cancelWithParent && child.isLive()) {
				Operators.cancel(this.world, child);
				this.world.reached("child cancelled with its parent");
			}
		}
	}

	private static boolean isBlockedBy(World world, Job parent, Options child) {
		return world.queues.get(child.queue()).ordered() && child.sharesGroupWith(parent.options);
	}

	record Start(String name, boolean cancelWithParent) implements Program.Instruction {

		@Override
		public void perform(World world, Claim claim, Options drawn) {
			Job parent = claim.job;
			// Few children share the group of their parent. None has that of another
			// parent,
			// because parents that wait for each other deadlock by design.
			boolean ownGroup = drawn.priority() > 0 && drawn.sharesGroupWith(parent.options);
			Options options = (ownGroup || drawn.group() == null) ? drawn : drawn.inGroup("children");
			ChildOptions given = options.applyWithDelayTo(
					(this.cancelWithParent) ? ChildOptions.defaults().cancelWithParent() : ChildOptions.defaults());
			Object answer = Handlers.call(claim,
					(context) -> context.invokeChild(this.name, Program.PLAIN.type, parent.content, given));
			Job known = parent.children.get(this.name);
			if (Cancellations.stopped(world, claim, known == null, answer)) {
				return;
			}
			if (!claim.hasLease()) {
				world.reached("child without a lease");
			}
			else if (known != null) {
				Violation.expect(known.id, answer, "repeated child", claim);
			}
			else {
				Violation.require(answer instanceof UUID, "A handler can start a child", claim, answer);
				Job child = world.accept(parent + "." + this.name, (UUID) answer)
					.define(Program.PLAIN, options, parent.content);
				child.makeDue(world.now + Time.minutes(options.delay()), world.now);
				child.parent = parent;
				child.cancelWithParent = this.cancelWithParent;
				parent.children.put(this.name, child);
				claim.onNewStep();
				world.now++;
			}
		}

	}

	record AwaitAll() implements Program.Instruction {

		@Override
		public void perform(World world, Claim claim, Options unused) {
			Job parent = claim.job;
			Collection<Job> children = parent.children.values();
			Object answer = Handlers.call(claim,
					(context) -> context.awaitAll(parent.children.keySet(), Integer.class));
			if (!claim.hasLease()) {
				return;
			}
			if (children.stream().anyMatch((child) -> child.isLive() && isBlockedBy(world, parent, child.options))) {
				Violation.require(answer instanceof PermanentFailureException,
						"A wait for a child of the same ordered group is refused", claim);
				world.reached("wait for a child refused");
			}
			else if (!haveEnded(parent)) {
				DurableSteps.expectSuspension(claim, answer, DurableSteps.Wait.CHILDREN);
			}
			else if (children.stream().allMatch((child) -> child.state == Job.State.SUCCEEDED && !child.erased)) {
				Violation.expect(children.stream().map((child) -> child.content).toList(), answer,
						"results of children", claim);
				world.reached("children succeeded");
			}
			else {
				Violation.require(answer instanceof ChildFailedException, "A failed child fails the wait", claim,
						answer);
				world.reached("child failed");
			}
		}

	}

}
