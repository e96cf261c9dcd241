package dev.workhorse.internal.operations.attention;

import dev.workhorse.operations.Issue;

/**
 * The parts of {@link Issue#nextStep()}, so that the page can show one step and fold the
 * rest. No part names a concurrency key.
 *
 * @param kind the kind of step
 * @param facts why this step applies; may be empty
 * @param step what to do now
 * @param more later steps and rare cases; may be empty
 */
public record Advice(NextStep kind, String facts, String step, String more) {

	Advice because(String facts) {
		return new Advice(this.kind, facts.strip(), this.step, this.more);
	}

	Advice and(Advice other) {
		return new Advice(this.kind, this.facts, this.step + " " + other.step, this.more);
	}

	Advice after(Advice first) {
		return new Advice(this.kind, this.facts, first.step + " " + this.step, this.more);
	}

	String text() {
		return String.join(" ", this.facts, this.step, this.more).strip();
	}

}
