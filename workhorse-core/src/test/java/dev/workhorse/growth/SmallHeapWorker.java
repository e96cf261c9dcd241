package dev.workhorse.growth;

import java.util.concurrent.atomic.AtomicInteger;

import com.zaxxer.hikari.HikariDataSource;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.worker.Nodes;
import dev.workhorse.runtime.Workhorse;

/**
 * A worker in a JVM of its own with little memory, for
 * {@link LargePayloadsIntegrationTests}.
 */
public final class SmallHeapWorker {

	private SmallHeapWorker() {
	}

	public static void main(String[] args) {
		HikariDataSource dataSource = new HikariDataSource();
		dataSource.setJdbcUrl(args[0]);
		AtomicInteger large = new AtomicInteger();
		Workhorse.builder(dataSource)
			.lease(Nodes.LEASE)
			.handler(HandlerDefinition.of("small", String.class, (payload, context) -> null))
			.handler(HandlerDefinition.of("large", String.class, (payload, context) -> large.incrementAndGet()))
			.handler(HandlerDefinition.of("in-transaction", String.class, (payload, context) -> large.incrementAndGet())
				.inTransaction())
			.build()
			.start();
		System.out.println("working");
	}

}
