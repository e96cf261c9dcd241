package dev.workhorse.autoconfigure.internal.handler;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.RetryPolicy;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.autoconfigure.WorkhorseAutoConfiguration;
import dev.workhorse.handler.EventMatch;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.handler.JobItem;
import dev.workhorse.handler.SuspendExecution;
import dev.workhorse.operations.JobDetails;
import dev.workhorse.operations.JobState;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.MDC;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcTemplateAutoConfiguration;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.resilience.annotation.EnableResilientMethods;
import org.springframework.resilience.annotation.Retryable;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;

/**
 * Tests for the transactions and the thread state that handlers bring along.
 */
@SpringJUnitConfig
@DirtiesContext
class OrdinaryHandlerIntegrationTests {

	@AutoClose
	private static final TestDatabase database = TestJobStore.migratedDatabase();

	@Autowired
	private Workhorse node;

	@Autowired
	private Effects effects;

	@DynamicPropertySource
	static void connect(DynamicPropertyRegistry properties) {
		properties.add("spring.datasource.url", database::jdbcUrl);
		properties.add("workhorse.worker.queues.default.concurrency", () -> 1);
		new JdbcTemplate(database.dataSource()).execute("create table effect (name text)");
	}

	@ParameterizedTest
	@ValueSource(strings = { "service", "service.transactional", "wraps" })
	void waitInATransactionalServiceCommits(String type) {
		assertThat(run(type).state()).isEqualTo(JobState.SUCCEEDED);
		assertThat(this.effects.of(type)).containsExactly(1, 1);
	}

	@ParameterizedTest
	@ValueSource(strings = { "template", "template.transactional", "template.event", "template.inner", "replaces",
			"aborted.wait" })
	@Tag(Kind.EXHAUSTIVE)
	void waitThatRollsBackItsStepsFailsBeforeTheyAreRepeated(String type) {
		JobDetails job = run(type);
		assertThat(job).returns(JobState.FAILED, JobDetails::state).returns(1, JobDetails::attempt);
		assertThat(job.errors().get(0).message()).contains("'nap' was rolled back", "use @Transactional");
		assertThat(this.effects.of(type)).containsExactly(1, 0);
	}

	@Test
	void waitThatRollsBackNothingIsStored() {
		assertThat(run("template.first").state()).isEqualTo(JobState.SUCCEEDED);
		assertThat(this.effects.of("template.first")).containsExactly(1, 1);
	}

	@ParameterizedTest
	@ValueSource(strings = { "commit", "commit.retryable" })
	@Tag(Kind.EXHAUSTIVE)
	void failedCommitAtAWaitIsAnOrdinaryFailure(String type) {
		JobDetails job = run(type);
		assertThat(job).returns(JobState.SUCCEEDED, JobDetails::state).returns(2, JobDetails::attempt);
		assertThat(job.errors().get(0).type()).isEqualTo(DataIntegrityViolationException.class.getName());
		assertThat(this.effects.of(type)).containsExactly(2, 1);
	}

	@Test
	void waitInATransactionThatIsAlreadyRollbackOnlyIsAnOrdinaryFailure() {
		JobDetails job = run("marked");
		assertThat(job).returns(JobState.SUCCEEDED, JobDetails::state).returns(2, JobDetails::attempt);
		assertThat(job.errors().get(0).message()).contains("Cannot wait at step 'nap'");
	}

	@ParameterizedTest
	@ValueSource(strings = { "aborted", "aborted.batch" })
	@Tag(Kind.EXHAUSTIVE)
	void commitThatPostgresTurnsIntoARollbackIsNoSuccess(String type) {
		JobDetails job = run(type);
		assertThat(job).returns(JobState.FAILED, JobDetails::state).returns(1, JobDetails::attempt);
		assertThat(job.errors().get(0).message()).contains("after a failed SQL statement");
		assertThat(this.effects.of(type)).containsExactly(1, 0);
	}

	@Test
	void dryRunSucceeds() {
		assertThat(run("rollback").state()).isEqualTo(JobState.SUCCEEDED);
	}

	@Test
	void handlerThatRollsBackAStepDoesNotSucceed() {
		JobDetails job = run("rollback.step");
		assertThat(job).returns(JobState.FAILED, JobDetails::state).returns(1, JobDetails::attempt);
		assertThat(job.errors().get(0).message()).contains("setRollbackOnly()");
	}

	@Test
	void failedTransactionOfAnotherHandlerMethodIsTheCallersBusiness() {
		assertThat(run("calls").state()).isEqualTo(JobState.SUCCEEDED);
	}

	@Test
	void checkpointInAReadOnlyTransactionFailsBeforeItsWork() {
		assertThat(run("read-only").errors().get(0).message()).contains("read-only transaction");
		assertThat(this.effects.of("read-only")).containsExactly(0, 0);
	}

	@ParameterizedTest
	@ValueSource(strings = { "litter", "litter.batch" })
	@Tag(Kind.EXHAUSTIVE)
	void nextJobStartsClean(String type) {
		assertThat(run(type).state()).isEqualTo(JobState.SUCCEEDED);
		assertThat(run("look").result()).isEqualTo("[null, null, null, null]");
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void transactionThatAHandlerLeavesOpenDoesNotSwallowTheNextJob() {
		assertThat(run("open").errors().get(0).message()).contains("left a transaction open");
		assertThat(run("plain").state()).isEqualTo(JobState.SUCCEEDED);
		assertThat(this.effects.of("plain")).containsExactly(1, 1);
		assertThat(this.effects.of("open")).containsExactly(2, 0);
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void transactionalHandlerThatLeavesItsTransactionEndsTheStart() {
		TestJobStore.application(database)
			.withBean(Apart.class)
			.run((context) -> assertThat(context).getFailure()
				.hasMessageContaining("its @Transactional does not join that transaction"));
	}

	private JobDetails run(String type) {
		UUID job = this.node.queue()
			.enqueue(type, type,
					EnqueueOptions.defaults().maxAttempts(2).retryPolicy(RetryPolicy.fixed(Duration.ofMillis(1))));
		Polling.await("the end of " + type).until(() -> this.node.jobs().find(job).orElseThrow().state().isFinished());
		return this.node.jobs().find(job).orElseThrow();
	}

	@Configuration(proxyBeanMethods = false)
	@ImportAutoConfiguration({ DataSourceAutoConfiguration.class, DataSourceTransactionManagerAutoConfiguration.class,
			JdbcTemplateAutoConfiguration.class, TransactionAutoConfiguration.class, WorkhorseAutoConfiguration.class })
	@EnableResilientMethods
	@Import({ Effects.class, Service.class, Handlers.class })
	static class Application {

	}

	static class Effects {

		private final List<String> calls = new CopyOnWriteArrayList<>();

		@Autowired
		private JdbcTemplate jdbc;

		String cause(String name) {
			this.calls.add(name);
			this.jdbc.update("insert into effect values (?)", name);
			return name;
		}

		void chargeAndWait(String name, JobContext job) {
			job.checkpoint("charge", String.class, () -> cause(name));
			job.sleep("nap", Duration.ofMillis(1));
		}

		void ignoreFailedStatement() {
			assertThatRuntimeException().isThrownBy(() -> this.jdbc.execute("select 1 / 0"));
		}

		/** The number of calls, and of committed rows. */
		List<Integer> of(String name) {
			return List.of(Collections.frequency(this.calls, name),
					this.jdbc.queryForObject("select count(*) from effect where name = ?", Integer.class, name));
		}

	}

	@Transactional
	static class Service {

		@Autowired
		private Effects effects;

		/** Makes Spring create the proxy early. */
		@Autowired
		Service self;

		void chargeAndWait(String name, JobContext job) {
			this.effects.chargeAndWait(name, job);
		}

		@JobHandler("replaces")
		void replaces(String name, JobContext job) {
			try {
				this.effects.chargeAndWait(name, job);
			}
			catch (SuspendExecution ex) {
				throw new IllegalStateException("Something went wrong");
			}
		}

		@JobHandler("commit")
		void commit(String name, JobContext job) {
			TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {

				@Override
				public void beforeCommit(boolean readOnly) {
					if (job.attempt() == 1) {
						throw new DataIntegrityViolationException("Found at the flush");
					}
				}

			});
			this.effects.chargeAndWait(name, job);
		}

		@JobHandler("wraps")
		void wraps(String name, JobContext job) {
			try {
				this.self.chargeAndWait(name, job);
			}
			catch (SuspendExecution ex) {
				throw new IllegalStateException(ex);
			}
		}

		@JobHandler(value = "marked", transactional = true)
		void marked(String name, JobContext job) {
			if (job.attempt() == 1) {
				this.self.rollback(name);
			}
			job.sleep("nap", Duration.ofMillis(1));
		}

		@JobHandler("aborted")
		void aborted(String name) {
			this.effects.cause(name);
			this.effects.ignoreFailedStatement();
		}

		@JobHandler(value = "aborted.batch", batch = 2)
		void abortedBatch(List<JobItem<String>> items) {
			items.forEach((item) -> item.succeed(this.effects.cause(item.payload())));
			this.effects.ignoreFailedStatement();
		}

		void abortAndWait(String name, JobContext job) {
			job.checkpoint("charge", String.class, () -> this.effects.cause(name));
			this.effects.ignoreFailedStatement();
			job.sleep("nap", Duration.ofMillis(1));
		}

		@JobHandler("rollback")
		void rollback(String name) {
			this.effects.cause(name);
			TransactionAspectSupport.currentTransactionStatus().setRollbackOnly();
		}

		@JobHandler("rollback.step")
		void rollbackWithStep(String name, JobContext job) {
			job.checkpoint("charge", String.class, () -> name);
			rollback(name);
		}

		@JobHandler("read-only")
		@Transactional(readOnly = true)
		void readOnly(String name, JobContext job) {
			job.checkpoint("charge", String.class, () -> this.effects.cause(name));
		}

	}

	static class Handlers {

		@Autowired
		private Effects effects;

		@Autowired
		private Service service;

		@Autowired
		private TransactionTemplate template;

		@JobHandler("plain")
		void plain(String name) {
			this.effects.cause(name);
		}

		@JobHandler("service")
		void service(String name, JobContext job) {
			this.service.chargeAndWait(name, job);
		}

		@JobHandler(value = "service.transactional", transactional = true)
		void serviceInTransaction(String name, JobContext job) {
			service(name, job);
		}

		@JobHandler("template")
		void template(String name, JobContext job) {
			this.template.executeWithoutResult((status) -> this.effects.chargeAndWait(name, job));
		}

		@JobHandler(value = "template.transactional", transactional = true)
		void templateInTransaction(String name, JobContext job) {
			template(name, job);
		}

		@JobHandler("template.inner")
		@Transactional
		void templateInOwnTransaction(String name, JobContext job) {
			template(name, job);
		}

		@JobHandler("aborted.wait")
		void abortedWait(String name, JobContext job) {
			this.service.abortAndWait(name, job);
		}

		@JobHandler("commit.retryable")
		@Retryable(delay = 1)
		@Transactional
		void retryableCommit(String name, JobContext job) {
			this.service.commit(name, job);
		}

		@JobHandler("template.event")
		void templateWithEvent(String name, JobContext job) {
			this.template.executeWithoutResult((status) -> {
				this.effects.cause(name);
				job.awaitEvent("nap", EventMatch.of("never"), String.class);
			});
		}

		@JobHandler("template.first")
		void templateThatWaitsFirst(String name, JobContext job) {
			this.template.executeWithoutResult((status) -> {
				job.sleep("nap", Duration.ofMillis(1));
				this.effects.cause(name);
			});
		}

		@JobHandler("calls")
		@Transactional(propagation = Propagation.NOT_SUPPORTED)
		void calls(String name) {
			this.service.rollback(name);
		}

		@JobHandler("litter")
		void litter() {
			SecurityContextHolder.getContext().setAuthentication(new TestingAuthenticationToken("ada", null));
			LocaleContextHolder.setLocale(Locale.GERMAN);
			RequestContextHolder.setRequestAttributes(new ServletRequestAttributes(new MockHttpServletRequest()));
			MDC.put("user", "ada");
		}

		@JobHandler(value = "litter.batch", batch = 2)
		void litterInBatch(List<JobItem<String>> items) {
			litter();
		}

		@JobHandler("look")
		List<String> look() {
			return Stream
				.of(SecurityContextHolder.getContext().getAuthentication(), LocaleContextHolder.getLocaleContext(),
						RequestContextHolder.getRequestAttributes(), MDC.get("user"))
				.map((state) -> Objects.toString(state, null))
				.toList();
		}

		@JobHandler("open")
		void open(String name) {
			this.template.getTransactionManager().getTransaction(TransactionDefinition.withDefaults());
			this.effects.cause(name);
		}

	}

	@Transactional(propagation = Propagation.REQUIRES_NEW)
	static class Apart {

		@JobHandler(value = "apart", transactional = true)
		void handle() {
		}

	}

}
