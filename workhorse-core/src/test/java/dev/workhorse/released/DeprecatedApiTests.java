package dev.workhorse.released;

import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.lang.reflect.Proxy;
import java.lang.reflect.Type;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

import dev.workhorse.EnqueueFields;
import dev.workhorse.EnqueueKey;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.Idempotency;
import dev.workhorse.InvalidRequestException;
import dev.workhorse.RetryPolicy;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.conductor.Slot;
import dev.workhorse.handler.ChildOptions;
import dev.workhorse.handler.Handler;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.HandlerRetention;
import dev.workhorse.handler.Subscription;
import dev.workhorse.observation.AttemptOutcome;
import dev.workhorse.observation.RequestMode;
import dev.workhorse.observation.RequestOutcome;
import dev.workhorse.observation.WorkhorseListener.AttemptEnded;
import dev.workhorse.observation.WorkhorseListener.EmitDecided;
import dev.workhorse.observation.WorkhorseListener.EnqueueDecided;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.DeadLetter;
import dev.workhorse.operations.DeadLetterFilter;
import dev.workhorse.operations.JobDetails;
import dev.workhorse.operations.JobFilter;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.JobStatistics;
import dev.workhorse.operations.JobSummary;
import dev.workhorse.operations.Jobs;
import dev.workhorse.runtime.WorkerStatus;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.util.ReflectionUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

@SuppressWarnings("deprecation")
class DeprecatedApiTests {

	private static final UUID ID = UUID.randomUUID();

	private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");

	private static final Duration MINUTE = Duration.ofMinutes(1);

	private static final RetryPolicy POLICY = RetryPolicy.fixed(MINUTE);

	@ParameterizedTest
	@MethodSource("auditedMethods")
	void eitherOverloadOfJobsReachesTheOneThatIsImplemented(String name) throws Exception {
		Method old = overload(name, true);
		Method current = overload(name, false);
		List<Object> withAudit = Arrays.stream(current.getParameters()).map(DeprecatedApiTests::argument).toList();
		List<Object> withStrings = Arrays.stream(old.getParameters()).map(DeprecatedApiTests::argument).toList();
		assertThat(received(current, old, withStrings)).isEqualTo(withAudit);
		assertThat(received(old, current, withAudit)).isEqualTo(withStrings);
	}

	@ParameterizedTest
	@MethodSource("auditedMethods")
	void implementationWithNeitherOverloadIsToldWhichToOverride(String name) {
		for (Method method : List.of(overload(name, true), overload(name, false))) {
			Object[] arguments = Arrays.stream(method.getParameters()).map(DeprecatedApiTests::argument).toArray();
			assertThatExceptionOfType(UnsupportedOperationException.class)
				.isThrownBy(
						() -> ReflectionUtils.invokeMethod(method, jobs(InvocationHandler::invokeDefault), arguments))
				.withMessageContaining("Jobs." + name + ";");
		}
	}

	static List<String> auditedMethods() {
		return List.of("cancel", "cancelAndInterrupt", "runNow", "purge", "pause", "endSubscription", "redrive",
				"redriveAll", "release", "releaseKeyOf", "releaseDigest");
	}

	private static Method overload(String name, boolean deprecated) {
		return Arrays.stream(Jobs.class.getMethods())
			.filter((method) -> method.getName().equals(name)
					&& method.isAnnotationPresent(Deprecated.class) == deprecated)
			.min(Comparator.comparing(Method::getParameterCount))
			.orElseThrow();
	}

	private static Object argument(Parameter parameter) {
		return Map
			.of(String.class, parameter.getName(), UUID.class, ID, Audit.class, new Audit("by", "reason"),
					boolean.class, true, DeadLetterFilter.class, DeadLetterFilter.all())
			.get(parameter.getType());
	}

	private static List<Object> received(Method implemented, Method called, List<Object> arguments) throws Exception {
		List<Object> received = new ArrayList<>();
		Object result = Map.of(boolean.class, true, long.class, 7L).get(implemented.getReturnType());
		Jobs jobs = jobs((proxy, method, given) -> {
			if (!method.equals(implemented)) {
				return InvocationHandler.invokeDefault(proxy, method, given);
			}
			received.addAll(List.of(given));
			return result;
		});
		assertThat(called.invoke(jobs, arguments.toArray())).isEqualTo(result);
		return received;
	}

	private static Jobs jobs(InvocationHandler handler) {
		return (Jobs) Proxy.newProxyInstance(Jobs.class.getClassLoader(), new Class<?>[] { Jobs.class }, handler);
	}

	@Test
	void olderImplementationOfJobsNamesTheMethodThatItLacks() {
		assertThatExceptionOfType(UnsupportedOperationException.class)
			.isThrownBy(() -> jobs(InvocationHandler::invokeDefault).steps(ID))
			.withMessageContaining("Jobs.steps");
	}

	@Test
	void fieldsShowWhatWasGiven() {
		Idempotency key = Idempotency.key("key");
		EnqueueFields fields = EnqueueOptions.idempotency(key)
			.queue("mail")
			.priority(7)
			.concurrencyKey("ann")
			.runAt(NOW)
			.tags("b", "a")
			.maxAttempts(3)
			.retryPolicy(POLICY)
			.deadline(NOW.plus(MINUTE))
			.executionTimeout(MINUTE)
			.fields();
		assertThat(List.<Object>of(fields.key(), fields.queue(), fields.priority(), fields.concurrencyKey(),
				fields.runAt(), fields.tags(), fields.maxAttempts(), fields.retryPolicy(), fields.deadline(),
				fields.executionTimeout()))
			.containsExactly(key, "mail", 7, "ann", NOW, List.of("a", "b"), 3, POLICY, NOW.plus(MINUTE), MINUTE);
		assertThat(EnqueueOptions.defaults().fields()).returns(null, EnqueueFields::queue)
			.returns(null, EnqueueFields::key);
		assertThat(List.of(EnqueueOptions.DEFAULT_QUEUE, EnqueueOptions.Schedulable.DEFAULT_QUEUE,
				EnqueueOptions.Debounced.DEFAULT_QUEUE))
			.containsOnly("default");
	}

	@Test
	void jobOfAnInvokeOrChildHasNeitherKeyNorDelay() {
		InvokeOptions invoke = InvokeOptions.throttle(MINUTE, "key").delay(MINUTE).queue("mail");
		ChildOptions child = ChildOptions.defaults().delay(MINUTE).queue("mail");
		assertThat(invoke.dedupeKey()).isEqualTo(EnqueueKey.of("key"));
		assertThat(invoke.slot()).isEqualTo(new Slot(Slot.Use.THROTTLE, MINUTE));
		assertThat(List.of(invoke.delay(), child.delay())).containsOnly(MINUTE);
		assertThat(List.of(invoke.job(), child.job()))
			.allSatisfy((job) -> assertThat(job.runAt(NOW).fields()).returns("mail", EnqueueFields::queue)
				.returns(null, EnqueueFields::key));
	}

	@Test
	void handlerDefinitionKeepsAndChecksItsArguments() {
		Handler<Object> handler = (payload, job) -> null;
		HandlerRetention retention = new HandlerRetention(MINUTE, null, null);
		Subscription paid = Subscription.to("paid");
		List<Class<? extends Throwable>> fatal = List.of(IOException.class);
		assertThat(
				new HandlerDefinition("type", String.class, 3, POLICY, fatal, true, retention, List.of(paid), handler))
			.usingRecursiveComparison()
			.isEqualTo(HandlerDefinition.of("type", (Type) String.class, handler)
				.maxAttempts(3)
				.retryPolicy(POLICY)
				.withoutRetryFor(fatal)
				.inTransaction()
				.keeping(retention)
				.subscribedTo(paid));
		assertThatExceptionOfType(InvalidRequestException.class)
			.isThrownBy(() -> new HandlerDefinition("type", String.class, 0, null, handler));
		assertThatExceptionOfType(InvalidRequestException.class).isThrownBy(() -> new HandlerDefinition("type",
				String.class, 3, POLICY, fatal, true, retention, List.of(paid, paid), handler));
	}

	@Test
	void shorterConstructorsLeaveNewerComponentsEmpty() {
		assertThat(new JobFilter("mail", "send", JobState.READY, "tag"))
			.isEqualTo(new JobFilter("mail", "send", JobState.READY, "tag", null, null));
		assertThat(new JobStatistics(NOW, List.of(), Map.of("mail", NOW), Map.of(), List.of()))
			.isEqualTo(new JobStatistics(NOW, List.of(), Map.of("mail", NOW), Map.of(), List.of(), List.of(), 0));
		assertThat(new DeadLetter(ID, "mail", "send", 2, NOW, "Error", "text", ID, List.of(ID)))
			.isEqualTo(new DeadLetter(ID, "mail", "send", List.of(), 2, NOW, "Error", "text", ID, List.of(ID), null));
		Map<String, Integer> claimed = Map.of("mail", 2);
		assertThat(new WorkerStatus(true, false, true, Set.of(), claimed, MINUTE, 1))
			.isEqualTo(new WorkerStatus(true, false, true, Set.of(), 0, claimed, Map.of(), Map.of(), MINUTE, 1))
			.returns(claimed, WorkerStatus::inHand);
	}

	@Test
	void labelsBecomeConstants() {
		assertThat(new EnqueueDecided(ID, "debounce", "non-replaceable", "mail", "send"))
			.isEqualTo(new EnqueueDecided(ID, RequestMode.DEBOUNCE, RequestOutcome.NON_REPLACEABLE, "mail", "send"));
		assertThat(new EmitDecided(ID, "paid", "repeated").outcome()).isEqualTo(RequestOutcome.REPEATED);
		assertThat(new AttemptEnded(ID, "mail", "send", 1, "retried", MINUTE))
			.returns(AttemptOutcome.RETRIED, AttemptEnded::outcome)
			.returns("retried", AttemptEnded::end);
	}

	@Test
	void factoriesReplaceTheConstructorsOfJobs() {
		JobSummary summary = JobSummary.of(ID, "mail", "send", JobState.READY, 7, 1, List.of("tag"), NOW, NOW, null);
		JobDetails details = JobDetails.of(ID, "mail", "send", JobState.READY, 7, 1, 3, List.of("tag"), NOW, NOW, null,
				null, "1", "2", null, ID, "3", List.of());
		assertThat(List.of(summary, details))
			.allSatisfy((job) -> assertThat(job).extracting("queue", "type", "priority", "attempt", "runAt")
				.containsExactly("mail", "send", 7, 1, NOW));
		assertThat(details).extracting("maxAttempts", "payload", "result", "progress", "parentId")
			.containsExactly(3, "1", "2", "3", ID);
	}

}
