package dev.workhorse.autoconfigure.internal.endpoint.store;

import dev.workhorse.internal.operations.attention.Advice;
import org.jspecify.annotations.Nullable;

/**
 * The JSON form of an issue's {@link Advice}.
 *
 * @param facts why the step applies
 * @param step what to do now
 * @param more later steps and rare cases
 * @param remedy the action that takes the step, unless the kind implies it
 */
record AdviceDescriptor(String facts, String step, String more, @Nullable String remedy) {

	static AdviceDescriptor of(Advice advice) {
		return new AdviceDescriptor(advice.facts(), advice.step(), advice.more(), advice.kind().remedy());
	}

}
