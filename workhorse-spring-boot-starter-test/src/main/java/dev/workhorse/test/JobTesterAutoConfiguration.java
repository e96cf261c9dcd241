package dev.workhorse.test;

import dev.workhorse.autoconfigure.WorkhorseAutoConfiguration;
import dev.workhorse.autoconfigure.WorkhorseCustomizer;
import dev.workhorse.autoconfigure.internal.connection.JobStoreDataSource;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.payload.Jackson2PayloadCodec;
import dev.workhorse.payload.PayloadCodec;
import dev.workhorse.runtime.Workhorse;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.transaction.PlatformTransactionManager;

/**
 * Auto-configuration for a {@link JobTester} in test contexts. An application that test
 * code starts without Spring's test framework is not affected.
 */
@AutoConfiguration(after = WorkhorseAutoConfiguration.class)
@ConditionalOnProperty(OwnSchema.SCHEMA_PROPERTY)
@ConditionalOnBean(JobStoreDataSource.class)
public final class JobTesterAutoConfiguration {

	JobTesterAutoConfiguration() {
	}

	@Bean
	static SharedConnections workhorseSharedConnections() {
		return new SharedConnections();
	}

	@Bean
	TestJobStores workhorseTestJobStore(JobStoreDataSource dataSource,
			@Value("${" + OwnSchema.SCHEMA_PROPERTY + "}") String schema,
			@Value("${" + OwnSchema.EMIT_SCHEMA_PROPERTY + ":}") String emitSchema,
			@Value("${" + OwnSchema.WORKERS_PROPERTY + ":false}") boolean workers, ListableBeanFactory beans) {
		return new TestJobStores(dataSource.get(), schema, (emitSchema.isEmpty()) ? null : emitSchema, workers, beans);
	}

	@Bean
	WorkhorseCustomizer workhorseTestStoresCustomizer(TestJobStores stores) {
		return stores::applyTo;
	}

	@Bean
	@ConditionalOnBooleanProperty(name = OwnSchema.WORKERS_PROPERTY, havingValue = false, matchIfMissing = true)
	WorkhorseCustomizer workhorseManualCustomizer(JobStoreDataSource dataSource) {
		return (builder) -> builder.manual().workerDataSource(dataSource.get());
	}

	@Bean
	@ConditionalOnBooleanProperty(name = OwnSchema.WORKERS_PROPERTY, havingValue = false, matchIfMissing = true)
	static ManualAwait workhorseManualAwait(ObjectProvider<Workhorse> workhorse, ObjectProvider<JobTester> tester) {
		return new ManualAwait(workhorse, tester);
	}

	@Bean
	KeyOwners workhorseKeyOwners() {
		return new KeyOwners();
	}

	@Bean
	JobTester jobTester(Workhorse workhorse, TestJobStores stores, SharedConnections connections,
			ObjectProvider<PlatformTransactionManager> managers, ObjectProvider<PayloadCodec> codecs, KeyOwners owners,
			Environment environment) {
		WorkerDifferenceReporter differences = new WorkerDifferenceReporter(
				environment.getProperty(OwnSchema.STRICT_PROPERTY, Boolean.class, false));
		ManualJobRunner runs = new ManualJobRunner(workhorse, stores,
				new TestTransaction(connections, managers, differences),
				new QueueSettingsCheck(workhorse, stores, environment), differences);
		PayloadCodec codec = codecs.getIfAvailable(Jackson2PayloadCodec::new);
		return new JobTester(workhorse, stores, runs,
				(tester) -> new JobsAssert(tester, Internals.of(workhorse).jobs(), codec, owners), false);
	}

}
