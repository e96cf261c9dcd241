package dev.workhorse.operations;

import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.InvalidRequestException;
import dev.workhorse.conductor.Conductor;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.handler.PermanentFailureException;
import dev.workhorse.internal.operations.AbstractStoreTests;
import dev.workhorse.internal.view.DeadLetterFilter;
import dev.workhorse.recurring.Recurrence;
import dev.workhorse.recurring.RecurringJobs;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.workflow.Workflows;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.util.ReflectionUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * No action reaches further than its caller asked. The store has jobs of two customers,
 * each of whom is also a queue, a type, a tag and a concurrency key.
 */
class ActionReachIntegrationTests extends AbstractStoreTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	private static final Set<String> ACTIONS_WITHOUT_AUDIT = Set.of("resume", "remove", "prepareBulk",
			"prepareRecovery", "discardBulk");

	private static final Audit AUDIT = new Audit("ada", "test");

	private static final Instant LONG_AGO = Instant.parse("2001-01-01T00:00:00Z");

	private static final Instant FAR_AHEAD = Instant.parse("2201-01-01T00:00:00Z");

	private List<UUID> hers;

	private List<UUID> his;

	ActionReachIntegrationTests() {
		super(database);
		handle("anna", (payload, job) -> {
			throw new IllegalStateException("Anna has no address");
		});
		handle("bob", (payload, job) -> {
			throw new PermanentFailureException("Bob has no card");
		});
	}

	@BeforeEach
	void storeJobsOfBoth() {
		this.hers = jobsOf("anna");
		this.his = jobsOf("bob");
	}

	// Returns a dead letter, a ready job and a scheduled one.
	private List<UUID> jobsOf(String customer) {
		EnqueueOptions.Schedulable options = NOW.concurrencyKey(customer).tags(customer).maxAttempts(1);
		UUID failed = enqueue(customer, options);
		runOnly(failed);
		return List.of(failed, enqueue(customer, options.queue(customer)),
				enqueue(customer, options.queue(customer).delay(HOUR)));
	}

	@Test
	void everyActionRefusesNullAndBlankAndChangesNothing() {
		this.node.recurringJobs().put("anna", "anna", null, Recurrence.every(DAY));
		this.jobs.pause("anna", AUDIT);
		Map<String, String> before = storedRows();
		SoftAssertions softly = new SoftAssertions();
		Map.of(Jobs.class, this.jobs, PartPauses.class, this.jobs.partPauses(), KeyLimits.class, this.jobs.keyLimits(),
				Workflows.class, this.workflows, RecurringJobs.class, this.node.recurringJobs(), Conductor.class,
				this.node.conductor())
			.forEach((api, bean) -> Stream.of(api.getMethods())
				.filter((method) -> ACTIONS_WITHOUT_AUDIT.contains(method.getName())
						|| List.of(method.getParameterTypes()).contains(Audit.class))
				.forEach((action) -> tryBadArguments(bean, action, softly)));
		softly.assertThat(storedRows()).isEqualTo(before);
		softly.assertAll();
		this.node.recurringJobs().remove("anna");
	}

	private void tryBadArguments(Object bean, Method action, SoftAssertions softly) {
		for (int index = 0; index < action.getParameterCount(); index++) {
			Parameter parameter = action.getParameters()[index];
			// An answer may be null, like any payload.
			if (parameter.getName().equals("answer")) {
				continue;
			}
			for (Object bad : badValues(parameter.getType())) {
				Object[] arguments = Stream.of(action.getParameterTypes()).map(this::validValue).toArray();
				arguments[index] = bad;
				softly
					.assertThatThrownBy(() -> ReflectionUtils.invokeMethod(action, bean, arguments), "%s.%s(%s = '%s')",
							action.getDeclaringClass().getSimpleName(), action.getName(), parameter.getName(), bad)
					.isInstanceOf(InvalidRequestException.class)
					.hasMessageMatching(".* but was (null|empty|blank);.*");
			}
		}
	}

	private static List<?> badValues(Class<?> type) {
		if (type.isPrimitive() || type == Audit.class) {
			return List.of();
		}
		return (type == String.class) ? Arrays.asList(null, "", " ") : Collections.singletonList(null);
	}

	private Object validValue(Class<?> type) {
		return Stream.of("anna", this.hers.get(0), AUDIT, Instant.now().plus(DAY), BulkAction.retry(),
				JobSearch.all().withConcurrencyKey("anna"), DeadLetterFilter.all(), QueuePart.ofKey("anna", "anna"),
				KeyLimit.none().withConcurrency(1), QueueLimits.none().withConcurrency(1), InvokeOptions.latest("anna"))
			.filter(type::isInstance)
			.map(Object.class::cast)
			.findFirst()
			.orElseGet(() -> (type == boolean.class) ? (Object) false : (Object) 1);
	}

	private static Map<String, String> storedRows() {
		Map<String, String> rows = new TreeMap<>();
		for (String table : database.jdbc()
			.queryForList("select tablename from pg_tables where schemaname = 'workhorse'", String.class)) {
			rows.put(table, database.jdbc()
				.queryForObject(
						"select string_agg(t::text, ' ' order by t::text) from workhorse.%s as t".formatted(table),
						String.class));
		}
		// The node's heartbeat
		rows.remove("worker");
		return rows;
	}

	static Stream<BulkAction> actions() {
		return Stream.of(BulkAction.cancel(), BulkAction.abort(), BulkAction.purge(), BulkAction.runNow(),
				BulkAction.rescheduleTo(Instant.now().plus(DAY)), BulkAction.changePriorityTo(7),
				BulkAction.moveTo("other"), BulkAction.retry(), BulkAction.redrive(), BulkAction.dismiss(),
				BulkAction.erase());
	}

	@Test
	void allKindsOfActionsAreTried() {
		assertThat(actions().map(BulkAction::kind)).containsExactlyInAnyOrder(BulkAction.Kind.values());
	}

	@ParameterizedTest
	@Tag(Kind.EXHAUSTIVE)
	@MethodSource("actions")
	void everyActionObeysEveryCriterion(BulkAction action) {
		List<Object> before = stateOf(this.his);
		searchesWithoutHisJobs().forEach((name, search) -> database.transaction().executeWithoutResult((status) -> {
			status.setRollbackOnly();
			try {
				this.jobs.completeBulk(this.jobs.prepareBulk(action, search).id(), AUDIT);
			}
			catch (InvalidRequestException ex) {
				assertThat(action.kind()).as("%s: %s", name, ex.getMessage()).isEqualTo(BulkAction.Kind.ERASE);
			}
			assertThat(stateOf(this.his)).as(name).isEqualTo(before);
		}));
		// Shows that the comparison notices this action. An abort needs a running job.
		this.jobs.completeBulk(this.jobs.prepareBulk(action, JobSearch.all().withConcurrencyKey("bob")).id(), AUDIT);
		assertThat(stateOf(this.his).equals(before)).isEqualTo(action.kind() == BulkAction.Kind.ABORT);
	}

	private Map<String, JobSearch> searchesWithoutHisJobs() {
		JobSearch all = JobSearch.all();
		UUID job = this.hers.get(0);
		Map<String, JobSearch> searches = new TreeMap<>();
		searches.put("queue", JobSearch.of(JobFilter.all().inQueue("anna")));
		searches.put("type", JobSearch.of(JobFilter.all().ofType("anna")));
		searches.put("tag", JobSearch.of(JobFilter.all().tagged("anna")));
		searches.put("state", JobSearch.of(JobFilter.all().in(JobState.WAITING)));
		searches.put("accepted earlier", JobSearch.of(JobFilter.all().acceptedBetween(Instant.EPOCH, LONG_AGO)));
		searches.put("accepted in no time", JobSearch.of(JobFilter.all().acceptedBetween(FAR_AHEAD, LONG_AGO)));
		searches.put("active later", all.activeFrom(FAR_AHEAD));
		searches.put("active earlier", all.activeUntil(LONG_AGO));
		searches.put("concurrency key", all.withConcurrencyKey("anna"));
		searches.put("no-break space as key", all.withConcurrencyKey("\u00a0"));
		searches.put("ids", all.among(this.hers));
		searches.put("no ids", all.among(List.of()));
		searches.put("text", all.matching("anna").inPayloads());
		searches.put("text without words", all.matching("%").inPayloads());
		searches.put("no-break space as text", all.matching("\u00a0").inPayloads());
		searches.put("zero-width space as text", all.matching("\u200b").inPayloads());
		searches.put("error", all.withError("IllegalStateException"));
		searches.put("wildcard as error", all.withError("%"));
		searches.put("error text", all.matchingError("address"));
		searches.put("no-break space as error text", all.matchingError("\u00a0"));
		searches.put("parent", all.childrenOf(job));
		searches.put("group", all.membersOf(job));
		searches.put("workflow", all.inWorkflowOf(job));
		searches.put("recurring job", all.occurrencesOf("anna"));
		searches.put("node", all.onNode("anna"));
		searches.put("retrying", all.retrying());
		searches.put("postponed", all.everPostponed());
		searches.put("finished and waiting", all.finished().waitingToRun());
		searches.put("failed and waiting", all.everFailed().waitingToRun());
		searches.put("his tag and her key", JobSearch.of(JobFilter.all().tagged("bob")).withConcurrencyKey("anna"));
		searches.put("his text and her ids", all.matching("bob").among(this.hers));
		searches.put("his ids and her workflow", all.among(this.his).inWorkflowOf(job));
		return searches;
	}

	@Test
	void erasureNeedsACriterion() {
		for (JobSearch all : List.of(JobSearch.all(), JobSearch.of(JobFilter.all()),
				JobSearch.all().inPayloads().oldestFirst())) {
			assertThatExceptionOfType(InvalidRequestException.class).isThrownBy(() -> this.jobs.erase(all, AUDIT));
		}
		assertThat(job(this.his.get(0)).erasure()).isNull();
	}

	@Test
	void everyRecoveryObeysEveryCriterionOfItsFilter() {
		List<Object> before = stateOf(this.his);
		DeadLetterFilter all = DeadLetterFilter.all();
		for (DeadLetterFilter filter : List.of(all.inQueue("anna"), all.ofType("anna"),
				all.withError(IllegalStateException.class.getName()), all.withError("%"),
				all.failedBetween(Instant.EPOCH, LONG_AGO), all.failedBetween(FAR_AHEAD, LONG_AGO))) {
			this.jobs.retryAll(filter, "again", AUDIT, false);
			this.jobs.redriveAll(filter, "anew", AUDIT, false);
			this.jobs.dismissAll(filter, AUDIT, false);
			this.jobs.completeBulk(this.jobs.prepareRecovery(BulkAction.retry(), filter).id(), AUDIT);
		}
		assertThat(stateOf(this.his)).isEqualTo(before);
		assertThat(job(this.hers.get(0)).state()).isEqualTo(JobState.READY);
	}

	private List<Object> stateOf(List<UUID> ids) {
		List<Object> state = new ArrayList<>();
		for (UUID id : ids) {
			state.add(this.jobs.find(id));
			state.add(this.jobs.timeline(id));
		}
		return state;
	}

}
