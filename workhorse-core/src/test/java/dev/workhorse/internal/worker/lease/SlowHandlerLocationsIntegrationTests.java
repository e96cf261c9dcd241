package dev.workhorse.internal.worker.lease;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;

import com.example.mail.Outbox;
import dev.workhorse.CoreDatabase;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.worker.Nodes;
import dev.workhorse.runtime.Loops;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

class SlowHandlerLocationsIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	private final Nodes nodes = new Nodes(database);

	@AfterEach
	void stop() {
		this.nodes.close();
	}

	@Test
	void lockInTheDatabaseIsADatabaseCall() throws SQLException {
		try (Connection other = database.database().newConnection(); Statement lock = other.createStatement()) {
			lock.execute("select pg_advisory_lock(4711)");
			assertThat(awaitPlace(() -> Outbox.lock(database.jdbc()), ", in a database call"))
				.startsWith("Outbox.lock:");
		}
	}

	@Test
	void serverThatNeverAnswersIsAnHttpCall() throws Exception {
		try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
			URI address = new URI("http", null, server.getInetAddress().getHostAddress(), server.getLocalPort(), "/",
					null, null);
			assertThat(awaitPlace(() -> Outbox.deliver(address), ", in an HTTP call")).startsWith("Outbox.deliver:");
		}
	}

	private String awaitPlace(Callable<Object> call, String ending) {
		String type = database.unique("type");
		AtomicBoolean begun = new AtomicBoolean();
		Workhorse node = this.nodes
			.start((builder) -> builder.handler(HandlerDefinition.of(type, String.class, (payload, job) -> {
				begun.set(true);
				return call.call();
			})));
		node.queue().enqueue(type, "letter");
		Polling.await("the handler").until(begun::get);
		this.nodes.advance(SlowHandlerLocations.REPORT_AFTER.plusSeconds(1));
		return Polling.await("its place").until(() -> {
			Loops.of(node).heartbeat();
			return database.jdbc()
				.queryForObject(
						"select concat(long_calls -> 0 ->> 'place') from workhorse.worker where ? = any (types)",
						String.class, type);
		}, (place) -> place.endsWith(ending));
	}

}
