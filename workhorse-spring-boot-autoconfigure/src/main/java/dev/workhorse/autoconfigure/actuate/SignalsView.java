package dev.workhorse.autoconfigure.actuate;

import java.util.UUID;
import java.util.function.Function;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.workhorse.EnqueueIdempotencyConflictException;
import dev.workhorse.workflow.SignalOptions;
import dev.workhorse.workflow.SignalRefusedException;
import dev.workhorse.workflow.SignalWait;
import dev.workhorse.workflow.Workflows;
import org.jspecify.annotations.Nullable;

/**
 * Lists the jobs that wait for a signal, and sends signals for operators.
 */
final class SignalsView {

	private static final JsonMapper JSON = JsonMapper.builder()
		.enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
		.enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS, DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
		.build();

	private final Workflows workflows;

	SignalsView(Workflows workflows) {
		this.workflows = workflows;
	}

	PageDescriptor<SignalWait> list(@Nullable String after, int size) {
		return PageDescriptor.of(this.workflows.signalWaits(after, size), Function.identity());
	}

	PageDescriptor<SignalWait> ofJob(UUID jobId) {
		return new PageDescriptor<>(this.workflows.signalWait(jobId).stream().toList(), null);
	}

	/**
	 * Send a signal.
	 * @return the outcome, {@code null} for an unknown job
	 */
	@Nullable ActionDescriptor send(UUID jobId, Signal signal, ActionRequest request) {
		Object payload = parse(signal.payload());
		// An answer that comes too late must not decide the job's next wait.
		if (signal.step() != null && this.workflows.signalWait(jobId).filter(signal::answers).isEmpty()) {
			return Actions.outcome(request, "not-waiting");
		}
		try {
			return Actions.outcome(request,
					this.workflows
						.signal(jobId, signal.name(), payload,
								signal.options().audit(request.audit()).discardIfUnreadable())
						.label());
		}
		catch (EnqueueIdempotencyConflictException ex) {
			return Actions.outcome(request, "conflict");
		}
		catch (SignalRefusedException ex) {
			return switch (ex.reason()) {
				case UNKNOWN_JOB -> null;
				case JOB_ENDED -> Actions.outcome(request, "already-finished");
				case TOO_MANY_SIGNALS -> Actions.outcome(request, "too-many-signals");
			};
		}
	}

	private static @Nullable Object parse(@Nullable String json) {
		try {
			return (json != null) ? JSON.readValue(json, Object.class) : null;
		}
		catch (JsonProcessingException ex) {
			throw Refusal.of("payload", "must be JSON text, such as {\"approved\": true}");
		}
	}

	/**
	 * A signal as an operator sends it.
	 *
	 * @param name its name
	 * @param payload its payload as JSON text
	 * @param key its idempotency key
	 * @param step the step that must be waiting for it, and the default for the key
	 */
	record Signal(String name, @Nullable String payload, @Nullable String key, @Nullable String step) {

		boolean answers(SignalWait wait) {
			return wait.step().equals(this.step) && wait.signal().equals(this.name);
		}

		SignalOptions options() {
			String effective = (this.key != null) ? this.key : this.step;
			return (effective != null) ? SignalOptions.idempotencyKey(effective) : SignalOptions.defaults();
		}

	}

}
