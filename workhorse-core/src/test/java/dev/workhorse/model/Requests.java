package dev.workhorse.model;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

import dev.workhorse.EnqueueIdempotencyConflictException;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.EnqueueResult;
import dev.workhorse.Queue;
import dev.workhorse.conductor.Conductor;
import dev.workhorse.conductor.InvokeRequest;
import dev.workhorse.conductor.InvokeResult;
import dev.workhorse.runtime.Workhorse;
import org.jspecify.annotations.Nullable;

/** Steps of callers: single requests, batches and transactions. */
final class Requests {

	static List<Move> moves() {
		return List.of(Move.always(16, Requests::single),
				Move.sometimes(7, (draw) -> new Send(List.of(draw.requestForUsedKey()))),
				Move.sometimes(5, Requests::batch),
				Move.sometimes(3, (draw) -> new Transaction(draw.oneIn(2), List.of(draw.call(), draw.call()))));
	}

	private static Step single(Draw draw) {
		draw.assumeShortBacklog();
		return new Send(List.of(draw.request()));
	}

	private static Step batch(Draw draw) {
		draw.assumeShortBacklog();
		List<Request> batch = new ArrayList<>(List.of(draw.request()));
		for (int i = 0; i < 3; i++) {
			Request request = draw.request();
			if (request.mode().usesConductor() == batch.get(0).mode().usesConductor()) {
				batch.add(batch.stream()
					.filter((earlier) -> earlier.mode().hasKey() && request.mode().hasKey()
							&& earlier.identity().equals(request.identity()))
					.findFirst()
					.map((earlier) -> earlier.again(request.number()))
					.orElse(request));
			}
		}
		return new Send(batch);
	}

	record Send(List<Request> requests) implements Step.Call {

		@Override
		public Runnable send(World world) {
			return send(world, world.api());
		}

		Runnable send(World world, Workhorse node) {
			this.requests.stream()
				.filter(Request::resolved)
				.forEach((request) -> world.keys.resolvedGroups.put(request.content(), request.options().group()));
			try {
				List<Answer> answers = (this.requests.get(0).mode().usesConductor()) ? invoke(node.conductor())
						: enqueue(node.queue());
				return () -> check(world, answers);
			}
			catch (EnqueueIdempotencyConflictException ex) {
				Request request = this.requests.get(Objects.requireNonNullElse(ex.index(), 0));
				return () -> {
					Violation.expect(world.keys.decide(request), Decision.CONFLICT, "conflict", request);
					Violation.expect(world.keys.holder(request), world.jobs.get(ex.existingJobId()),
							"job in the conflict", request);
					world.reached((this.requests.size() > 1) ? "conflict in a batch" : "conflict");
					world.reached(request.mode() + " CONFLICT");
				};
			}
			finally {
				world.keys.resolvedGroups.clear();
			}
		}

		@Override
		public List<Send> simpler() {
			if (this.requests.size() == 1) {
				return List.of();
			}
			return this.requests.stream()
				.map((dropped) -> new Send(
						this.requests.stream().filter((request) -> !request.equals(dropped)).toList()))
				.toList();
		}

		private List<Answer> enqueue(Queue queue) {
			List<EnqueueRequest> all = this.requests.stream().map(Request::forQueue).toList();
			EnqueueRequest first = all.get(0);
			List<EnqueueResult> results = (all.size() > 1) ? queue.enqueueAll(all)
					: List.of(queue.enqueueWithResult(first.type(), first.payload(), first.options()));
			return results.stream()
				.map((result) -> new Answer(result.jobId(),
						(result.reason() != null) ? result.reason() : result.outcome()))
				.toList();
		}

		private List<Answer> invoke(Conductor conductor) {
			List<InvokeRequest> all = this.requests.stream().map(Request::forConductor).toList();
			InvokeRequest first = all.get(0);
			List<InvokeResult> results = (all.size() > 1) ? conductor.invokeAll(all)
					: List.of(conductor.invokeWithResult(first.task(), first.payload(), first.options()));
			return results.stream().map((result) -> new Answer(result.jobId(), result.outcome())).toList();
		}

		/** A batch means the same as its requests, one after the other. */
		private void check(World world, List<Answer> answers) {
			Map<UUID, Place> places = new HashMap<>();
			for (int i = 0; i < this.requests.size(); i++) {
				Request request = this.requests.get(i);
				Answer answer = answers.get(i);
				Decision decision = world.keys.decide(request);
				Violation.expect((request.mode().usesConductor()) ? decision.ofConductor() : decision.ofQueue(),
						answer.outcome(), "outcome of " + request.mode(), request);
				world.keys.apply(request, decision, answer.id());
				world.reached(request.mode() + " " + decision);
				Job job = world.jobs.get(answer.id());
				if (job != null) {
					// a delayed key that is listed twice may take either place
					job.place = job.place.or(places.computeIfAbsent(job.id, (id) -> job.place).earliest());
				}
				world.now++;
			}
		}

	}

	record Transaction(boolean commit, List<Step.Call> calls) implements Step {

		@Override
		public void run(World world) {
			world.store.transaction().executeWithoutResult((status) -> {
				this.calls.forEach((call) -> send(world, call));
				if (!this.commit) {
					status.setRollbackOnly();
				}
			});
			world.reached((this.commit) ? "commit" : "rollback");
		}

		@Override
		public List<Step.Call> simpler() {
			return this.calls;
		}

		private void send(World world, Step.Call call) {
			try {
				Runnable update = call.send(world);
				if (this.commit) {
					update.run();
					DurableSteps.endWaits(world);
				}
				world.tick();
			}
			catch (Step.Impossible ex) {
				// the other calls still apply
			}
		}

	}

	private record Answer(@Nullable UUID id, Enum<?> outcome) {
	}

}
