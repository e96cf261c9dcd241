package dev.workhorse.docs.examples;

import java.util.function.Consumer;

import dev.workhorse.Queue;
import dev.workhorse.autoconfigure.WorkhorseCustomizer;
import dev.workhorse.handler.HandlerDefinition;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.annotation.Bean;

/**
 * Registers handlers in code. Its tasks use {@link Queue}, as those of applications do.
 */
class CaseTasks {

	// tag::register[]
	@Bean
	WorkhorseCustomizer caseHandlers(ObjectProvider<CaseTask> tasks) {
		return (builder) -> builder.handlers(() -> tasks.stream().map(this::handlerOf).toList());
	}

	private HandlerDefinition handlerOf(CaseTask task) {
		return HandlerDefinition.of(task.name(), String.class, (caseId, job) -> {
			task.run(caseId);
			return null; // the job has no result
		}).maxAttempts(4);
	}
	// end::register[]

	@Bean
	CaseTask letter(Outside outside, Queue queue) {
		return new CaseTask("letter", (caseId) -> {
			outside.call("letter " + caseId, "letter " + caseId);
			queue.enqueue("sms", caseId);
		});
	}

	@Bean
	CaseTask sms(Outside outside) {
		return new CaseTask("sms", (caseId) -> outside.call("sms " + caseId, "sms " + caseId));
	}

	record CaseTask(String name, Consumer<String> action) {

		void run(String caseId) {
			this.action.accept(caseId);
		}

	}

}
