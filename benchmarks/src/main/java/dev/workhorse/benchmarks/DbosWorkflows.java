package dev.workhorse.benchmarks;

import java.util.stream.IntStream;

import dev.dbos.transact.DBOS;
import dev.dbos.transact.config.DBOSConfig;
import dev.dbos.transact.workflow.Workflow;
import dev.dbos.transact.workflow.WorkflowHandle;

/**
 * Workflows in DBOS, as steps and child workflows. They start in this process without a
 * queue, so that no poll interval counts against it.
 */
final class DbosWorkflows implements WorkflowContender {

	private final DBOS dbos;

	private final Flows flows;

	DbosWorkflows(BenchmarkDatabase database) {
		this(new DBOS(DBOSConfig.defaults("benchmark")

			.withDataSource(database.pool(Contender.WORKERS + 5))));
	}

	DbosWorkflows(DBOS dbos) {
		this.dbos = dbos;
		this.flows = this.dbos.registerProxy(Flows.class, new DurableFlows());
		this.dbos.launch();
	}

	@Override
	public void steps(int count) {
		this.flows.steps(count);
	}

	@Override
	public void chain(int length) {
		this.flows.chain(length);
	}

	@Override
	public void fanOut(int width) {
		this.flows.fanOut(width);
	}

	@Override
	public void close() {
		this.dbos.shutdown();
	}

	/**
	 * The interface that DBOS proxies.
	 */
	public interface Flows {

		int task(int number);

		void steps(int count);

		void chain(int length);

		void fanOut(int width);

	}

	/**
	 * The workflows.
	 */
	public final class DurableFlows implements Flows {

		@Override
		@Workflow
		public int task(int number) {
			return number;
		}

		@Override
		@Workflow
		public void steps(int count) {
			for (int i = 0; i < count; i++) {
				DbosWorkflows.this.dbos.runStep(() -> count, "step");
			}
		}

		@Override
		@Workflow
		public void chain(int length) {
			for (int i = 0; i < length; i++) {
				start(i).getResult();
			}
		}

		@Override
		@Workflow
		public void fanOut(int width) {
			IntStream.range(0, width).mapToObj(this::start).toList().forEach(WorkflowHandle::getResult);
		}

		private WorkflowHandle<Integer, RuntimeException> start(int number) {
			return DbosWorkflows.this.dbos.startWorkflow(() -> DbosWorkflows.this.flows.task(number));
		}

	}

}
