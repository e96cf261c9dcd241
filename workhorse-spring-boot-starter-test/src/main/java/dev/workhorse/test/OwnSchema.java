package dev.workhorse.test;

import java.util.Map;
import java.util.UUID;

import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.MergedContextConfiguration;

/**
 * Gives each test context a schema of its own, whatever the application configures, and
 * disables the background counting of jobs for metrics. All instances are equal, so that
 * test classes can share a cached context. The schema name is generated when the context
 * is created.
 */
record OwnSchema() implements ContextCustomizer {

	/** The prefix of the names of test schemas. */
	static final String PREFIX = "workhorse_test_";

	/** The property with the name of the test schema. It is set only in test contexts. */
	static final String SCHEMA_PROPERTY = "workhorse.test.schema";

	/**
	 * The property that names the schema whose SQL function {@code emit} the application
	 * calls to publish events. Those calls are redirected to the test's schema.
	 */
	static final String EMIT_SCHEMA_PROPERTY = "workhorse.test.emit-schema";

	/** The property that enables worker threads in a test. */
	static final String WORKERS_PROPERTY = "workhorse.test.workers";

	/**
	 * The property that makes a test fail if it runs a job differently than a worker
	 * would.
	 */
	static final String STRICT_PROPERTY = "workhorse.test.strict";

	@Override
	public void customizeContext(ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
		String name = PREFIX + UUID.randomUUID().toString().replace("-", "");
		context.getEnvironment()
			.getPropertySources()
			.addFirst(new MapPropertySource("workhorseTest", Map.of(SCHEMA_PROPERTY, name, "workhorse.schema.name",
					name, "workhorse.schema.mode", "none", "workhorse.metrics.interval", "0")));
	}

}
