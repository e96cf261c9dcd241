package dev.workhorse.production;

import java.util.function.Supplier;

import dev.workhorse.Queue;
import dev.workhorse.internal.view.OperatorJobs;
import dev.workhorse.internal.view.OperatorWorkflows;
import dev.workhorse.operations.JobFilter;

import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The {@link ProductionApplication}, running on a {@link ReplicatedDatabase} of its own.
 */
final class ProductionNode implements AutoCloseable {

	final ReplicatedDatabase database = new ReplicatedDatabase();

	final ConfigurableApplicationContext context = ProductionApplication.start(this.database.properties());

	final Queue queue = bean(Queue.class);

	final OperatorJobs jobs = bean(OperatorJobs.class);

	final OperatorWorkflows workflows = bean(OperatorWorkflows.class);

	<T> T bean(Class<T> type) {
		return this.context.getBean(type);
	}

	TransactionTemplate transaction(String manager) {
		TransactionTemplate transaction = new TransactionTemplate(
				this.context.getBean(manager, PlatformTransactionManager.class));
		transaction.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
		return transaction;
	}

	<T> T write(String tenant, Supplier<T> work) {
		return ProductionApplication.asTenant(tenant, () -> write(work));
	}

	<T> T write(Supplier<T> work) {
		return transaction("transactionManager").execute((status) -> work.get());
	}

	void onStandby(Runnable work) {
		TransactionTemplate readOnly = transaction("transactionManager");
		readOnly.setReadOnly(true);
		readOnly.executeWithoutResult((status) -> {
			assertThat(this.jobs.list(JobFilter.all(), null, 1).items()).as("a list on the standby").isEmpty();
			work.run();
		});
	}

	@Override
	public void close() {
		this.context.close();
		this.database.close();
	}

}
