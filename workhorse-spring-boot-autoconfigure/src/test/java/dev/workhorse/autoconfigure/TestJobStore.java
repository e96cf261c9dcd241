package dev.workhorse.autoconfigure;

import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;

import dev.workhorse.autoconfigure.actuate.WorkhorseEndpointAutoConfiguration;
import dev.workhorse.autoconfigure.health.WorkhorseHealthContributorAutoConfiguration;
import dev.workhorse.autoconfigure.metrics.WorkhorseMetricsAutoConfiguration;
import dev.workhorse.internal.view.OperatorJobs;
import dev.workhorse.internal.view.WorkerNode;
import dev.workhorse.operations.JobDetails;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.Jobs;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.DatabaseClock;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.TestDatabase;
import org.jspecify.annotations.NullMarked;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcTemplateAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.util.StringUtils;

/**
 * An application with a database of its own.
 */
@NullMarked
public final class TestJobStore {

	private TestJobStore() {
	}

	public static TestDatabase migratedDatabase() {
		return TestDatabase.create("workhorse", (dataSource) -> Workhorse.builder(dataSource).build().prepareSchema());
	}

	/**
	 * Borrow an emptied database that has a {@link DatabaseClock}. The sessions of its
	 * own pool keep their plans, which suits a class that needs a database for each test.
	 */
	public static TestDatabase borrowedDatabase() {
		return TestDatabase.borrow("workhorse_with_clock", (dataSource) -> {
			Workhorse.builder(dataSource).build().prepareSchema();
			DatabaseClock.install(dataSource);
		});
	}

	public static TestDatabase emptyDatabase() {
		return TestDatabase.create("empty", (dataSource) -> {
		});
	}

	/**
	 * Connect to the database, and open the endpoint to tests that do not sign in.
	 */
	public static String[] properties(TestDatabase database) {
		return StringUtils.addStringToArray(dataSourceProperties(database),
				"management.endpoint.workhorse.anonymous-access=accept");
	}

	public static String[] dataSourceProperties(TestDatabase database) {
		return new String[] { "spring.datasource.url=" + database.jdbcUrl(),
				"spring.datasource.username=" + database.username(),
				"spring.datasource.password=" + database.password(), "spring.datasource.hikari.maximum-pool-size=4",
				"spring.datasource.hikari.minimum-idle=0" };
	}

	public static ApplicationContextRunner application(TestDatabase database) {
		return new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(DataSourceAutoConfiguration.class,
					DataSourceTransactionManagerAutoConfiguration.class, JdbcTemplateAutoConfiguration.class,
					TransactionAutoConfiguration.class, WorkhorseAutoConfiguration.class,
					WorkhorseEndpointAutoConfiguration.class, WorkhorseHealthContributorAutoConfiguration.class,
					WorkhorseMetricsAutoConfiguration.class))
			.withPropertyValues(properties(database));
	}

	public static JobDetails awaitFinished(BeanFactory context, UUID jobId) {
		return await(context, jobId, (job) -> job.state().isFinished());
	}

	public static JobDetails awaitState(BeanFactory context, UUID jobId, JobState state) {
		return await(context, jobId, (job) -> job.state() == state);
	}

	public static Optional<JobDetails> find(BeanFactory context, UUID jobId) {
		return jobs(context).find(jobId);
	}

	public static WorkerNode awaitNode(BeanFactory context) {
		OperatorJobs jobs = jobs(context);
		return Polling.await("a node")
			.until(jobs::workers, (nodes) -> nodes.stream().anyMatch(WorkerNode::alive))
			.get(0);
	}

	// A lazy bean is known only by its declared type.
	private static OperatorJobs jobs(BeanFactory context) {
		return (OperatorJobs) context.getBean(Jobs.class);
	}

	private static JobDetails await(BeanFactory context, UUID jobId, Function<JobDetails, Boolean> accepted) {
		OperatorJobs jobs = jobs(context);
		return Polling.await("the state of job " + jobId).until(() -> jobs.find(jobId).orElseThrow(), accepted::apply);
	}

}
