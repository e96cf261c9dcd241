package dev.workhorse.internal.operations.attention;

import dev.workhorse.operations.Issue;
import org.jspecify.annotations.Nullable;

/**
 * The parts of {@link Issue#nextStep()}, so that the page can show one step and fold the
 * rest. No part names a concurrency key.
 *
 * @param kind the kind of step
 * @param facts why this step applies; may be empty
 * @param step what to do now
 * @param more later steps and rare cases; may be empty
 * @param toQueue the queue that the step moves jobs to, if it names one
 */
public record Advice(NextStep kind, String facts, String step, String more, @Nullable String toQueue) {

	Advice because(String facts) {
		return new Advice(this.kind, facts.strip(), this.step, this.more, this.toQueue);
	}

	Advice and(Advice other) {
		return new Advice(this.kind, this.facts, this.step + " " + other.step, this.more, this.toQueue);
	}

	Advice after(Advice first) {
		return new Advice(this.kind, this.facts, first.step + " " + this.step, this.more, this.toQueue);
	}

	Advice movingTo(String queue) {
		return new Advice(this.kind, this.facts, this.step, this.more, queue);
	}

	String text() {
		return String.join(" ", this.facts, this.step, this.more).strip();
	}

}
