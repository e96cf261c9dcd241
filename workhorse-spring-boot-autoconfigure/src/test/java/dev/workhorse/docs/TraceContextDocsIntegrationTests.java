package dev.workhorse.docs;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.function.Supplier;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.Queue;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.observation.EnqueueCall;
import dev.workhorse.observation.WorkhorseInterceptor;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.TestDatabase;
import dev.workhorse.workflow.Workflows;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.TraceFlags;
import io.opentelemetry.api.trace.TraceId;
import io.opentelemetry.api.trace.TraceState;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.propagation.TextMapGetter;
import io.opentelemetry.context.propagation.TextMapPropagator;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Carries OpenTelemetry's context without Micrometer Tracing, as
 * {@code docs/operating/observability.md} advises for the Java agent.
 */
@NullMarked
@Tag(Kind.DOCS)
class TraceContextDocsIntegrationTests {

	private static final String TRACE = "4bf92f3577b34da6a3ce929d0e0e4736";

	@AutoClose
	private final TestDatabase database = TestJobStore.migratedDatabase();

	private final ApplicationContextRunner application = TestJobStore.application(this.database)
		.withBean(Handler.class);

	@Test
	void delayedJobJoinsTheTraceOfItsRequestOnlyWithTheInterceptor() {
		this.application.run((context) -> assertThat(traceOfADelayedJob(context)).isEqualTo(TraceId.getInvalid()));
		this.application.withBean(TraceInterceptor.class)
			.run((context) -> assertThat(traceOfADelayedJob(context)).isEqualTo(TRACE));
	}

	private static @Nullable String traceOfADelayedJob(ApplicationContext context) throws Exception {
		Span request = Span
			.wrap(SpanContext.create(TRACE, "00f067aa0ba902b7", TraceFlags.getSampled(), TraceState.getDefault()));
		Callable<UUID> enqueue = () -> context.getBean(Queue.class)
			.enqueue("trace", 1, EnqueueOptions.defaults().delay(Duration.ofMillis(100)));
		UUID job = Context.root().with(request).wrap(enqueue).call();
		return context.getBean(Workflows.class).await(job, String.class, Polling.TIMEOUT);
	}

	static class TraceInterceptor implements WorkhorseInterceptor {

		private final TextMapPropagator propagator = W3CTraceContextPropagator.getInstance();

		@Override
		public <T> T aroundEnqueue(EnqueueCall call, Supplier<T> proceed) {
			Map<String, String> fields = new HashMap<>();
			this.propagator.inject(Context.current(), fields, Map::put);
			call.traceContext(fields);
			return proceed.get();
		}

		@Override
		public <T> T aroundAttempt(JobContext job, Map<String, String> fields, Callable<T> proceed) throws Exception {
			return this.propagator.extract(Context.root(), fields, new Fields()).wrap(proceed).call();
		}

	}

	static class Fields implements TextMapGetter<Map<String, String>> {

		@Override
		@SuppressWarnings("deprecation") // older versions of OpenTelemetry require it
		public Iterable<String> keys(Map<String, String> fields) {
			return fields.keySet();
		}

		@Override
		public @Nullable String get(@Nullable Map<String, String> fields, String key) {
			return (fields != null) ? fields.get(key) : null;
		}

	}

	static class Handler {

		@JobHandler("trace")
		String trace() {
			return Span.current().getSpanContext().getTraceId();
		}

	}

}
