package dev.workhorse.internal.operations.bulk;

import java.util.List;
import java.util.Objects;
import java.util.UUID;

import dev.workhorse.CoreDatabase;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.Subscription;
import dev.workhorse.internal.operations.AbstractStoreTests;
import dev.workhorse.internal.view.DeadLetter;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.BulkProgress;
import dev.workhorse.operations.JobDetails;
import dev.workhorse.operations.JobFilter;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.TimelineEntry;
import dev.workhorse.testsupport.Kind;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

/**
 * An erasure follows each relation that copies data, and no other.
 */
@Tag(Kind.EXHAUSTIVE)
class ErasedRelativesIntegrationTests extends AbstractStoreTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(START);

	ErasedRelativesIntegrationTests() {
		super(database);
	}

	@Test
	void childThatIsErasedBeforeItsParentKeepsItsNameOnlyUntilThen() {
		UUID parent = runParent("parent", "work");
		UUID child = child(parent);
		erase(child);
		assertThat(name(child)).isEqualTo("child");
		erase(parent);
		assertThat(name(child)).isEqualTo(child.toString());
	}

	@Test
	void childThatIsErasedWithItsParentLosesItsName() {
		UUID parent = runParent("parent", "work");
		UUID child = child(parent);
		erase(parent);
		assertThat(name(child)).isEqualTo(child.toString());
	}

	@Test
	void childWhoseParentWasRemovedLosesItsName() {
		UUID child = child(runParent("starter", "call"));
		cleanUpAfter(DAY.multipliedBy(2));
		erase(child);
		assertThat(name(child)).isEqualTo(child.toString());
	}

	@Test
	void relativeThatWasErasedBeforeIsNeitherCountedNorErasedAgain() {
		UUID parent = runParent("parent", "work");
		UUID child = child(parent);
		erase(child);
		database.clock().advance(HOUR);
		assertThat(erase(parent).relatives()).isZero();
		assertThat(job(child).erasure()).returns(START, TimelineEntry::at);
	}

	@Test
	void jobOfAnEventKeepsItsFirstErasureWhenTheEmitterFollows() {
		subscribe("first");
		handle("emitter", (text, job) -> job.emit("moved", text));
		UUID emitter = enqueueAndRun("emitter");
		erase(only("first"));
		database.clock().advance(HOUR);
		erase(emitter);
		assertThat(job(only("first")).erasure()).returns(START, TimelineEntry::at);
	}

	@Test
	void reachesTheNoteOfAPurgedChild() {
		UUID parent = runParent("starter", "unhandled");
		UUID child = child(parent);
		apply(BulkAction.purge(), child);
		assertThat(this.jobs.timeline(child)).extracting(TimelineEntry::reason).containsExactly(ADA.reason());
		erase(parent);
		assertThat(this.jobs.timeline(child)).extracting(TimelineEntry::kind, TimelineEntry::reason)
			.containsExactly(tuple("purged", null));
	}

	@Test
	void reachesTheChildOfARemovedChild() {
		handle("root", (type, job) -> job.invokeChild("child", "starter", type));
		UUID root = runParent("root", "call");
		UUID middle = child(root);
		UUID letter = child(middle);
		database.jdbc().update("update workhorse.job_outcome set keep_until = 'infinity' where job_id = ?", root);
		cleanUpAfter(DAY.multipliedBy(2));
		assertThat(this.jobs.find(middle)).isEmpty();
		erase(root);
		assertThat(job(letter).erasure()).isNotNull();
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void deadLetterAndItsRedriveAreErasedTogether(boolean fromRedrive) {
		UUID letter = enqueueAndRun("call");
		UUID redrive = Recovery.REDRIVE.one(this.jobs, letter);
		assertThat(erase((fromRedrive) ? redrive : letter).relatives()).isOne();
		assertErased(letter, redrive);
		assertThat(job(letter).redrivenAs()).containsExactly(redrive);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void deadLetterAndItsFailureJobAreErasedTogether(boolean fromFailureJob) {
		addFailureHandler();
		UUID letter = enqueueAndRun("call");
		UUID failureJob = Objects.requireNonNull(job(letter).failureJob());
		BulkProgress erased = erase((fromFailureJob) ? failureJob : letter);
		assertThat(List.of(erased.total(), erased.relatives())).containsExactly(1L, 1L);
		assertErased(letter, failureJob);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void reachesTheFailureJobOfAnEarlierFailure(boolean beforeTheUpgrade) {
		addFailureHandler();
		UUID letter = enqueueAndRun("call");
		UUID earlier = Objects.requireNonNull(job(letter).failureJob());
		Recovery.RETRY.one(this.jobs, letter);
		runDue();
		database.jdbc().update("delete from workhorse.job_origin where ?", beforeTheUpgrade);
		erase(letter);
		assertErased(earlier);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void jobsOfAnEventAreErasedWithItsEmitterOrWithEachOther(boolean fromEmitter) {
		subscribe("first", "second");
		handle("emitter", (text, job) -> job.emit("moved", text));
		UUID emitter = enqueueAndRun("emitter");
		BulkProgress erased = erase((fromEmitter) ? emitter : only("first"));
		assertThat(List.of(erased.total(), erased.relatives())).containsExactly(1L, (fromEmitter) ? 2L : 1L);
		assertErased(only("first"), only("second"));
		assertThat(job(emitter).erasure() != null).isEqualTo(fromEmitter);
	}

	@Test
	void leavesTheJobOfAnotherEventWhoseIdBeginsAlike() {
		subscribe("first", "second");
		this.node.start();
		this.node.conductor().emit("moved", "ada");
		runDue();
		database.jdbc()
			.update("update workhorse.job set event = event || jsonb_build_object('id', gen_random_uuid()) where type = 'second'");
		erase(only("first"));
		assertThat(job(only("second")).erasure()).isNull();
	}

	@Test
	void parentThatWaitsForAnErasedChildIsWoken() {
		UUID parent = runParent("parent", "unhandled");
		erase(child(parent));
		runDue();
		assertThat(state(parent)).isEqualTo(JobState.FAILED);
	}

	@Test
	void parentKeepsTheErrorsThatItsChildDidNotCause() {
		handle("flaky", (type, job) -> {
			if (job.attempt() == 1) {
				throw new IllegalStateException("Its own");
			}
			startChild(job, type);
			return job.awaitChild("child", String.class);
		});
		UUID parent = this.node.queue().enqueue("flaky", "call", TWICE);
		runDue();
		advanceAndRun(HOUR);
		erase(child(parent));
		assertThat(job(parent).errors()).extracting(JobDetails.AttemptError::message)
			.containsExactly("Its own", "Failed at a child; this message was erased");
	}

	@Test
	void parentKeepsItsLastErrorIfOnlyAnEarlierOneQuotesTheChild() {
		handle("flaky", (type, job) -> {
			startChild(job, type);
			return (job.attempt() == 1) ? job.awaitChild("child", String.class) : call(type);
		});
		UUID parent = this.node.queue().enqueue("flaky", "call", TWICE);
		runDue();
		advanceAndRun(HOUR);
		erase(child(parent));
		assertThat(job(parent).errors().get(0).message()).contains("erased");
		assertThat(this.jobs.deadLetters(ALL, null, 10).items()).extracting(DeadLetter::errorMessage)
			.containsExactly("The provider is down");
	}

	@Test
	void errorOfAnOlderNodeStillNamesTheChildOnceItsMessageIsErased() {
		UUID parent = runParent("parent", "call");
		database.jdbc().execute("""
				update workhorse.job_outcome set error = error - 'fatalChildren';
				update workhorse.job_event set details = details - 'fatalChildren'
				""");
		erase(child(parent));
		assertThat(database.jdbc().queryForList("""
				select error ->> 'fatalChildren' from workhorse.job_outcome where job_id = ?
				union all
				select details ->> 'fatalChildren' from workhorse.job_event where job_id = ?
				""", String.class, parent, parent)).containsExactly("[\"child\"]", "[\"child\"]");
	}

	private BulkProgress erase(UUID job) {
		return apply(BulkAction.erase(), job);
	}

	private void assertErased(UUID... ids) {
		assertThat(ids).extracting(this::job).extracting(JobDetails::erasure).doesNotContainNull();
	}

	private @Nullable String name(UUID child) {
		return this.jobs.search(JobSearch.all().among(List.of(child)), null, 1).hits().get(0).name();
	}

	private UUID only(String type) {
		return this.jobs.list(JobFilter.all().ofType(type), null, 1).items().get(0).id();
	}

	private void addFailureHandler() {
		handle(HandlerDefinition.of("call", String.class, (text, job) -> text).asFailureHandler());
	}

	private void subscribe(String... types) {
		for (String type : types) {
			handle(HandlerDefinition.of(type, String.class, (text, job) -> text)
				.subscribedTo(Subscription.to("moved")));
		}
	}

}
