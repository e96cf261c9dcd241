package dev.workhorse.model;

import java.util.List;
import java.util.stream.Stream;

import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.Subscription;

/** The job types, each with what its handler does before it returns. */
enum Program {

	PLAIN("plain"), ONE_ATTEMPT("one-attempt"), TRANSACTIONAL("transactional"), SLEEPER("sleeper"), PARENT("parent"),
	WAITER("waiter"), SIGNALLED("signalled"), BATCH("batch"), COMPENSATED("compensated"),
	FAILURE("compensated:failure"), AGENT("agent"), CLEAN_UP("agent:failure");

	static final int DEFAULT_ATTEMPTS = 2;

	static final int BACKOFF_MINUTES = 1;

	final String type;

	Program(String type) {
		this.type = type;
	}

	/** Those that callers can ask for. */
	static List<Program> requested() {
		return Stream.of(values()).filter((program) -> program != FAILURE && program != CLEAN_UP).toList();
	}

	List<Instruction> instructions() {
		return switch (this) {
			case PLAIN, ONE_ATTEMPT, BATCH -> List.of();
			case COMPENSATED -> List.of(new DurableSteps.Checkpoint());
			case FAILURE, CLEAN_UP -> List.of(new Failures.Compensate());
			case AGENT -> List.of(new Deployments.Guard(), new Deployments.TakeNewStep(), new Agents.TryTool(),
					new Agents.TryTool(), new Questions.Ask(), new Agents.GiveUp());
			case TRANSACTIONAL -> List.of(new DurableSteps.Effect(), new DurableSteps.Checkpoint());
			case SLEEPER -> List.of(new DurableSteps.Checkpoint(), new DurableSteps.Sleep());
			case PARENT ->
				List.of(new Children.Start("tied", true), new Children.Start("free", false), new Children.AwaitAll());
			case SIGNALLED -> List.of(new Signals.AwaitSignal());
			case WAITER -> List.of(new Events.AwaitEvent());
		};
	}

	int maxAttempts(Options options) {
		int ofHandler = (this == ONE_ATTEMPT) ? 1 : DEFAULT_ATTEMPTS;
		return (options.maxAttempts() > 0) ? options.maxAttempts() : ofHandler;
	}

	HandlerDefinition definition() {
		HandlerDefinition definition = HandlerDefinition.of(this.type, Integer.class, HandlerThread::handle);
		String queue = Events.SUBSCRIBERS.get(this);
		if (queue != null) {
			definition = definition.subscribedTo(Subscription.to(Events.NAME).queue(queue));
		}
		return switch (this) {
			case ONE_ATTEMPT -> definition.maxAttempts(1);
			case TRANSACTIONAL -> definition.inTransaction();
			case BATCH -> Batches.definition(this.type);
			case FAILURE -> COMPENSATED.definition().asFailureHandler();
			case CLEAN_UP -> AGENT.definition().asFailureHandler().onCancel();
			default -> definition;
		};
	}

	/** One call of a handler to its context. */
	interface Instruction {

		/**
		 * Make the call, check its result and update the model.
		 * @param child the options to use if the call starts a child
		 */
		void perform(World world, Claim claim, Options child);

	}

}
