package dev.workhorse.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

/** The steps that ran on an empty store, and the violation that ended them, if any. */
record Sequence(long seed, Map<String, QueueKind> queues, List<Step> steps, @Nullable Violation violation) {

	private static final int LENGTH = 150;

	static Sequence draw(Store store, long seed, Consumer<String> outcomes) {
		// Random alone begins with similar numbers for consecutive seeds
		Random random = new Random(new SplittableRandom(seed).nextLong());
		Map<String, QueueKind> queues = new TreeMap<>(Map.of("a", QueueKind.draw(random), "b", QueueKind.draw(random)));
		List<Step> steps = new ArrayList<>();
		try (World world = new World(store, queues, outcomes)) {
			Draw draw = new Draw(random, world);
			Violation violation = null;
			while (violation == null && steps.size() <= LENGTH) {
				violation = run(world, (steps.size() < LENGTH) ? draw.step() : new Drain(), steps);
			}
			return new Sequence(seed, queues, steps, violation);
		}
	}

	private Sequence replay(Store store, List<Step> planned) {
		List<Step> steps = new ArrayList<>();
		try (World world = new World(store, this.queues, (outcome) -> {
		})) {
			Violation violation = null;
			for (int i = 0; violation == null && i < planned.size(); i++) {
				violation = run(world, planned.get(i), steps);
			}
			return new Sequence(this.seed, this.queues, steps, violation);
		}
	}

	private static @Nullable Violation run(World world, Step step, List<Step> done) {
		try {
			if (world.run(step)) {
				done.add(step);
			}
			return null;
		}
		catch (RuntimeException ex) {
			done.add(step);
			return (ex instanceof Violation violation) ? violation : new Violation(ex);
		}
	}

	/** Remove steps for as long as the rest breaks the same rule. */
	Sequence shrink(Store store) {
		Sequence shortest = this;
		for (int size = this.steps.size() / 2; size > 1; size /= 2) {
			shortest = shortest.withoutChunks(store, size);
		}
		Sequence before;
		do {
			before = shortest;
			shortest = shortest.withoutChunks(store, 1).withSimplerSteps(store);
		}
		while (!shortest.steps.equals(before.steps));
		return shortest;
	}

	private Sequence withoutChunks(Store store, int size) {
		Sequence shortest = this;
		int from = 0;
		while (from < shortest.steps.size() - 1) {
			List<Step> fewer = new ArrayList<>(shortest.steps);
			fewer.subList(from, Math.min(from + size, fewer.size() - 1)).clear();
			Sequence candidate = replay(store, fewer);
			if (failsLike(candidate)) {
				shortest = candidate;
			}
			else {
				from += size;
			}
		}
		return shortest;
	}

	private Sequence withSimplerSteps(Store store) {
		for (int i = 0; i < this.steps.size(); i++) {
			for (Step simpler : this.steps.get(i).simpler()) {
				List<Step> changed = new ArrayList<>(this.steps);
				changed.set(i, simpler);
				Sequence candidate = replay(store, changed);
				if (failsLike(candidate)) {
					return candidate.withSimplerSteps(store);
				}
			}
		}
		return this;
	}

	private boolean failsLike(Sequence other) {
		return other.violation != null && other.violation.rule().equals(this.violation.rule());
	}

	String report() {
		StringBuilder report = new StringBuilder(this.violation.getMessage());
		report.append("\nRepeat with -Dworkhorse.test.seed=%d -Dworkhorse.model.steps=1".formatted(this.seed));
		this.queues.forEach((queue, kind) -> report.append("\n  queue ").append(queue).append(": ").append(kind));
		this.steps.forEach((step) -> report.append("\n  ").append(step));
		return report.toString();
	}

}
