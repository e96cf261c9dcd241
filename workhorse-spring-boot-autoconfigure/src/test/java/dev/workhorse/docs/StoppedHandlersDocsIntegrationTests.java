package dev.workhorse.docs;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;

import javax.sql.DataSource;

import dev.workhorse.Queue;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.conductor.InvokeOutcome;
import dev.workhorse.conductor.InvokeResult;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.observation.WorkhorseInterceptor;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.CancelOutcome;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.Jobs;
import dev.workhorse.operations.LiveKey;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Cancels and supersedes the manual's handlers halfway, on a real worker.
 */
@Tag(Kind.DOCS)
class StoppedHandlersDocsIntegrationTests {

	private static final Audit ADA = new Audit("ada", "Asked for by mistake");

	@AutoClose
	private final TestDatabase database = TestJobStore.migratedDatabase();

	private final List<String> rendered = new CopyOnWriteArrayList<>();

	@ParameterizedTest
	@ValueSource(strings = { "prices.raise", "prices.raise-or-return" })
	void cancellationRollsBackWhetherTheHandlerThrowsOrReturns(String type) {
		JdbcTemplate jdbc = new JdbcTemplate(this.database.dataSource());
		jdbc.execute("create table product as select unnest(array['a', 'b']) as id, 100 as price");
		application().withBean(HaltingJdbc.class)
			.withUserConfiguration(PriceIncrease.class, ReturningHandler.class)
			.run((context) -> {
				UUID job = context.getBean(Queue.class).enqueue(type, List.of("a", "b"));
				Polling.await("the first update").until(() -> context.getBean(HaltingJdbc.class).halted);
				assertThat(context.getBean(Jobs.class).cancel(job, ADA)).isEqualTo(CancelOutcome.REQUESTED);
				assertThat(TestJobStore.awaitFinished(context, job).state()).isEqualTo(JobState.CANCELLED);
			});
		assertThat(jdbc.queryForList("select price from product order by id", Integer.class)).containsExactly(100, 100);
	}

	@Test
	void correctionStopsTheOldHandlerAndALateOneRunsOnlyAfterARelease() {
		application().withBean(Brochures.Renderer.class, () -> (document, page) -> render(page))
			.withBean(Brochures.class)
			.run((context) -> {
				Brochures brochures = context.getBean(Brochures.class);
				brochures.submit("order-1", List.of("wrong 1", "wrong 2"));
				Polling.await("the first page").until(() -> !this.rendered.isEmpty());
				InvokeResult corrected = brochures.submit("order-1", List.of("right"));
				assertThat(corrected.outcome()).isEqualTo(InvokeOutcome.SUPERSEDED);
				TestJobStore.awaitFinished(context, corrected.jobId());
				assertThat(brochures.submit("order-1", List.of("late")).outcome()).isEqualTo(InvokeOutcome.RETAINED);
				Jobs jobs = context.getBean(Jobs.class);
				assertThat(jobs.findKeys("brochure.render", "order-1")).extracting(LiveKey::jobId)
					.containsExactly(corrected.jobId());
				assertThat(jobs.release("brochure.render", "order-1", ADA)).isFalse();
				assertThat(jobs.releaseKeyOf(corrected.jobId(), ADA)).isTrue();
				TestJobStore.awaitFinished(context, brochures.submit("order-1", List.of("again")).jobId());
			});
		assertThat(this.rendered).containsExactly("wrong 1", "right", "again");
	}

	private void render(String page) {
		this.rendered.add(page);
		if (page.startsWith("wrong")) {
			Polling.await("the correction").until(CurrentJob.context.get()::isSuperseded);
		}
	}

	private ApplicationContextRunner application() {
		return TestJobStore.application(this.database).withBean(CurrentJob.class);
	}

	static class CurrentJob implements WorkhorseInterceptor {

		static final ThreadLocal<JobContext> context = new ThreadLocal<>();

		@Override
		public <T> T aroundAttempt(JobContext job, Map<String, String> fields, Callable<T> proceed) throws Exception {
			context.set(job);
			return proceed.call();
		}

	}

	/**
	 * Halts a handler after its first update, until it can see its cancellation.
	 */
	static class HaltingJdbc extends JdbcTemplate {

		volatile boolean halted;

		HaltingJdbc(DataSource dataSource) {
			super(dataSource);
		}

		@Override
		public int update(String sql, Object... arguments) {
			int rows = super.update(sql, arguments);
			this.halted = true;
			Polling.await("the cancellation").until(CurrentJob.context.get()::isCancelled);
			return rows;
		}

	}

	static class ReturningHandler {

		private final PriceIncrease prices;

		ReturningHandler(PriceIncrease prices) {
			this.prices = prices;
		}

		@JobHandler(value = "prices.raise-or-return", transactional = true)
		void raise(List<String> products, JobContext job) {
			for (String id : products) {
				if (job.isCancelled()) {
					return;
				}
				this.prices.raise(List.of(id), job);
			}
		}

	}

}
