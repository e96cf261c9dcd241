package dev.workhorse.model;

import java.util.ArrayList;
import java.util.List;

/** Requests that borrow a slot of their node to claim their own jobs. */
final class DirectStarts {

	/** One is for the new job, and one stays free. The others are spare. */
	private static final int NEEDED_SLOTS = 2;

	private DirectStarts() {
	}

	static List<Move> moves() {
		return List.of(Move.always(12, (draw) -> borrow(draw, suitable(draw))),
				Move.sometimes(3, (draw) -> borrow(draw, draw.request())), Move.sometimes(3, DirectStarts::crash),
				Move.sometimes(6, (draw) -> new Handlers.Handle(draw.handler((claim) -> claim.direct),
						Handlers.Action.THROW, true, draw.options())));
	}

	private static Step crash(Draw draw) {
		draw.handler((claim) -> claim.direct);
		return (draw.oneIn(2)) ? new Cluster.Crash(draw.node()) : new Cluster.Freeze(draw.node());
	}

	private static Step borrow(Draw draw, Request request) {
		if (draw.oneIn(2)) {
			draw.assumeShortBacklog();
		}
		return new Borrow(draw.node(), request, (draw.oneIn(8)) ? 1 : 1 + draw.upTo(4),
				(draw.oneIn(2)) ? Course.BEGINS : draw.oneOf(List.of(Course.values())));
	}

	/** Most other requests have a concurrency key or a mode that rules a claim out. */
	private static Request suitable(Draw draw) {
		String queue = draw.unlimitedQueue();
		Options options = (draw.oneIn(4)) ? draw.options().inGroup(null) : Options.in(queue);
		int number = draw.number();
		return new Request(number, draw.oneOf(List.of(Mode.ENQUEUE, Mode.INVOKE, Mode.IDEMPOTENT, draw.mode())),
				draw.oneOf(List.of(Request.Key.values())), draw.program(), options, number);
	}

	enum Course {

		BEGINS,

		/** Another job has taken the slot during the request. */
		WAITS,

		ANSWER_LOST, IN_TRANSACTION

	}

	record Borrow(int node, Request request, int freeSlots, Course course) implements Step {

		@Override
		public void run(World world) {
			Node node = world.nodes.get(this.node);
			String queue = this.request.options().queue();
			boolean mayBorrow = qualifies(world) && !world.ownLimits.exist(queue) && node.worker.isFullyClosed(queue);
			boolean keyIsFree = world.keys.isUnused(this.request);
			List<Job> due = world.jobs((job) -> job.state == Job.State.PENDING && job.options.queue().equals(queue)
					&& (job.dueAt <= world.now || job.mayRunEarly || job.wait != null));
			long ready = due.stream()
				.filter((job) -> job.promoted && !job.isHeld() && !world.limits.mayHoldBack(job)
						&& !world.parts.mayHold(job))
				.count();
			SteppedWorker.Loan loan = send(world, node);
			Violation.require(mayBorrow || !loan.lent(), "Only a job that may start at once borrows a slot", this);
			Violation.require(loan.lent() || !mayBorrow || !keyIsFree || node.queuesWithOwnLimits.contains(queue),
					"A job that may start at once borrows a free slot", this);
			int spare = this.freeSlots - NEEDED_SLOTS;
			if (!loan.claimed().isEmpty()) {
				Violation.require(ready <= spare, "A request claims its job only if the ready jobs have slots, too",
						due);
				world.reached("request claims its job" + ((ready > 0) ? " beside ready jobs" : ""));
				Claims.register(world, node, loan.claimed()).forEach((claim) -> proceed(world, claim));
			}
			else if (loan.lent() && keyIsFree) {
				boolean paused = world.paused.contains(queue)
						|| world.parts.mayHold(this.request.program(), this.request.options());
				Violation.require(paused || due.size() > spare, "A request with a slot claims its job", this);
				world.reached("request claims nothing " + ((paused) ? "in a paused queue" : "behind ready jobs"));
			}
		}

		private boolean qualifies(World world) {
			Options options = this.request.options();
			Program program = this.request.program();
			boolean plainJob = options.delay() == 0 && options.deadline() == 0 && options.group() == null
					&& program.maxAttempts(options) > 1 && program != Program.ONE_ATTEMPT && program != Program.BATCH;
			return plainJob && (!this.request.mode().hasKey() || this.request.mode() == Mode.IDEMPOTENT)
					&& !world.queues.get(options.queue()).hasLimits() && this.freeSlots >= NEEDED_SLOTS
					&& this.course != Course.IN_TRANSACTION;
		}

		private SteppedWorker.Loan send(World world, Node node) {
			List<Runnable> updates = new ArrayList<>();
			Runnable send = () -> updates.add(new Requests.Send(List.of(this.request)).send(world, node.workhorse));
			SteppedWorker.Loan loan = node.worker.lend(this.request.options().queue(), this.freeSlots,
					this.course == Course.ANSWER_LOST, (this.course != Course.IN_TRANSACTION) ? send
							: () -> world.store.transaction().executeWithoutResult((status) -> send.run()));
			updates.forEach(Runnable::run);
			return loan;
		}

		private void proceed(World world, Claim claim) {
			Violation.expect(this.course == Course.ANSWER_LOST, claim.held.isReleased(), "release of the claim", claim);
			int running = world
				.claims((other) -> other.node == claim.node && other.options.queue().equals(claim.options.queue())
						&& other.handler.isRunning())
				.size();
			if (this.course == Course.ANSWER_LOST) {
				world.reached("claim of a request is released after a lost answer");
			}
			else if (this.course == Course.BEGINS && running < QueueKind.SLOTS) {
				Claims.begin(world, claim, claim.held::run);
			}
			claim.direct = true;
		}

	}

}
