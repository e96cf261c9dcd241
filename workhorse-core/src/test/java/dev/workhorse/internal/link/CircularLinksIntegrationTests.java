package dev.workhorse.internal.link;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

import javax.sql.DataSource;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.InvalidRequestException;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.PermanentFailureException;
import dev.workhorse.internal.worker.Nodes;
import dev.workhorse.operations.Audit;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.aop.MethodBeforeAdvice;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.target.SingletonTargetSource;
import org.springframework.jdbc.datasource.DelegatingDataSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * A link follows a dead letter to the next equal job of its key. That job must never wait
 * for the dead letter's dependents while they wait for it.
 */
@Tag(Kind.EXHAUSTIVE)
class CircularLinksIntegrationTests {

	private static final Audit ADA = new Audit("ada", "mended");

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	private final String type = database.unique("export");

	private final Set<Object> failing = new HashSet<>();

	private final List<Object> succeeded = new ArrayList<>();

	private final Workhorse node = database.builder()
		.handler(HandlerDefinition.of(this.type, String.class, (payload, job) -> {
			if (this.failing.contains(payload)) {
				throw new PermanentFailureException("declined");
			}
			return this.succeeded.add(payload);
		}))
		.manual()
		.build();

	private UUID dead;

	@BeforeEach
	void failFirstJob() {
		this.node.start();
		this.dead = deadLetter("a");
	}

	@AfterEach
	void everyJobEnds() {
		Nodes.runDue(this.node);
		this.node.stop(Duration.ZERO);
		assertThat(database.count("job_run where type = '" + this.type + "'")).isZero();
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, 1, 3 })
	void requestThatWouldCloseACircleIsRefusedAndItsTransactionCommits(int cleanUps) {
		database.transaction().executeWithoutResult((status) -> {
			UUID last = this.dead;
			for (int i = 0; i < cleanUps; i++) {
				last = cleanUpAfter(last);
			}
			EnqueueOptions circular = key("a").after(last);
			assertThatExceptionOfType(InvalidRequestException.class).isThrownBy(() -> enqueue("next", circular))
				.withMessageContainingAll("after", last.toString(), "another key");
		});
		Nodes.runDue(this.node);
		assertThat(this.succeeded).hasSize(cleanUps);
		assertThat(this.node.jobs().redrive(this.dead, this.dead.toString(), ADA)).isNotNull();
	}

	@Test
	void withAnotherKeyBothRun() {
		enqueue("next", key("b").after(cleanUpAfter(this.dead)));
		Nodes.runDue(this.node);
		assertThat(this.succeeded).containsExactly("clean-up", "next");
	}

	@Test
	void otherWorkMayWaitForTheDependentsOfTheDeadLetterOfItsKey() {
		enqueue("other", key("a").after(cleanUpAfter(this.dead)));
		Nodes.runDue(this.node);
		assertThat(this.succeeded).containsExactly("clean-up", "other");
	}

	@Test
	void circleThroughAnEarlierDeadLetterOfTheKeyIsRefused() {
		deadLetter("a");
		UUID cleanUp = cleanUpAfter(this.dead);
		assertThatExceptionOfType(InvalidRequestException.class)
			.isThrownBy(() -> enqueue("next", key("a").afterEnd(cleanUp)));
	}

	@Test
	void batchWhoseJobsWouldWaitForEachOtherIsRefused() {
		List<EnqueueRequest> batch = List.of(request(key("a").afterEnd(deadLetter("b"))),
				request(key("b").afterEnd(this.dead)));
		assertThatExceptionOfType(InvalidRequestException.class).isThrownBy(() -> this.node.queue().enqueueAll(batch));
	}

	@Test
	void groupWhoseMemberWouldWaitForItsCallbackIsRefused() {
		List<EnqueueRequest> members = List.of(request(EnqueueOptions.defaults()),
				request(EnqueueOptions.defaults().afterEnd(this.dead)));
		assertThatExceptionOfType(InvalidRequestException.class)
			.isThrownBy(() -> this.node.workflows().enqueueGroup(request(key("a")), members))
			.withMessageContainingAll("members[1]", "another key");
		this.node.workflows().enqueueGroup(request(key("b")), members);
		assertThat(Nodes.runDue(this.node)).isEqualTo(3);
	}

	@Test
	void jobMayWaitForADependentThatNoLongerWaits() {
		enqueue("next", key("a").after(releasedCleanUp()));
		runLater();
		assertThat(this.succeeded).containsExactly("clean-up", "next");
	}

	@Test
	void jobMayWaitForADependentThatIsReleasedDuringTheRequest() {
		UUID cleanUp = cleanUpAfter(this.dead);
		DataSource source = beforeSecondLookForACircle(
				() -> CompletableFuture.runAsync(() -> Nodes.runDue(this.node)).join());
		Workhorse caller = Workhorse.builder(source).codec(CoreDatabase.CODEC).build();
		caller.queue().enqueue(this.type, "next", key("a").after(cleanUp));
		Nodes.runDue(this.node);
		assertThat(this.succeeded).containsExactly("clean-up", "next");
	}

	@ParameterizedTest
	@CsvSource({ "retry, false", "retry, true", "redrive, false" })
	void recoveredDependentDoesNotWaitForTheJobThatWaitsForIt(String recovery, boolean withJobBetween) {
		UUID cleanUp = releasedCleanUp();
		UUID last = (withJobBetween) ? enqueue("between", EnqueueOptions.defaults().after(cleanUp)) : cleanUp;
		UUID next = enqueue("next", key("a").after(last));
		this.failing.add("clean-up");
		runLater();
		assertThat(this.succeeded).isEmpty();
		this.failing.clear();
		if (recovery.equals("retry")) {
			this.node.jobs().retry(cleanUp, "again", ADA);
		}
		else {
			this.node.jobs().redrive(cleanUp, cleanUp.toString(), ADA);
			this.node.jobs().redrive(next, next.toString(), ADA);
		}
		runLater();
		assertThat(this.succeeded).startsWith("clean-up").endsWith("next");
	}

	@Test
	void recoveredDependentStillWaitsForAJobThatDoesNotWaitForIt() {
		UUID cleanUp = releasedCleanUp();
		this.failing.add("clean-up");
		runLater();
		this.failing.clear();
		enqueue("next", key("a").delay(Duration.ofHours(1)));
		this.node.jobs().retry(cleanUp, "again", ADA);
		assertThat(Nodes.runDue(this.node)).isZero();
		runLater();
		assertThat(this.succeeded).containsExactly("next", "clean-up");
	}

	private UUID releasedCleanUp() {
		UUID cleanUp = enqueue("clean-up", EnqueueOptions.defaults().afterEnd(this.dead).delay(Duration.ofHours(1)));
		assertThat(Nodes.runDue(this.node)).isZero();
		return cleanUp;
	}

	private static DataSource beforeSecondLookForACircle(Runnable action) {
		AtomicInteger looks = new AtomicInteger();
		MethodBeforeAdvice advice = (method, arguments, target) -> {
			if (method.getName().equals("prepareStatement") && String.valueOf(arguments[0]).contains("as circle")
					&& looks.incrementAndGet() == 2) {
				action.run();
			}
		};
		return new DelegatingDataSource(database.dataSource()) {

			@Override
			public Connection getConnection() throws SQLException {
				ProxyFactory proxy = new ProxyFactory(Connection.class,
						new SingletonTargetSource(super.getConnection()));
				proxy.addAdvice(advice);
				return (Connection) proxy.getProxy();
			}

		};
	}

	private void runLater() {
		database.clock().advance(Duration.ofHours(2));
		Nodes.runDue(this.node);
	}

	private UUID deadLetter(String key) {
		this.failing.add("next");
		UUID id = enqueue("next", key(key));
		Nodes.runDue(this.node);
		this.failing.remove("next");
		return id;
	}

	private UUID cleanUpAfter(UUID job) {
		return enqueue("clean-up", EnqueueOptions.defaults().afterEnd(job));
	}

	private EnqueueOptions.Schedulable key(String name) {
		return EnqueueOptions.whileUnfinished(this.type + name);
	}

	private EnqueueRequest request(EnqueueOptions options) {
		return new EnqueueRequest(this.type, "next", options);
	}

	private UUID enqueue(String payload, EnqueueOptions options) {
		return this.node.queue().enqueue(this.type, payload, options);
	}

}
