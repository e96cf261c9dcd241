package dev.workhorse.internal.loop;

import java.net.URL;
import java.net.URLClassLoader;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;

import dev.workhorse.CoreDatabase;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.runtime.WorkhorseBuilder;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.jdbc.datasource.DelegatingDataSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Checks which state the threads of a node inherit from the thread that starts it.
 */
class InheritedThreadStateIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	private static final ThreadLocal<String> user = new InheritableThreadLocal<>();

	private final Set<String> usersOfOwnThreads = ConcurrentHashMap.newKeySet();

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void threadsHaveTheClassLoaderButNotTheUserOfWhoeverStartsTheNode(boolean ownFactory) throws Exception {
		CompletableFuture<Seen> seen = new CompletableFuture<>();
		String type = database.unique("who");
		WorkhorseBuilder builder = Workhorse.builder(new UserAwareDataSource())
			.handler(HandlerDefinition.of(type, String.class, (payload, job) -> seen.complete(look())));
		Workhorse node = ((ownFactory) ? builder.handlerThreads(Executors.defaultThreadFactory()) : builder).build();
		ClassLoader before = Thread.currentThread().getContextClassLoader();
		try (URLClassLoader application = new URLClassLoader(new URL[0], before)) {
			Thread.currentThread().setContextClassLoader(application);
			user.set("administrator");
			node.start();
			node.queue().enqueue(type, "x");
			Polling.await().until(seen::isDone);
			assertThat(seen).isCompletedWithValue(new Seen("null", application, "set by the handler"));
			assertThat(this.usersOfOwnThreads).contains("null").doesNotContain("administrator");
		}
		finally {
			user.remove();
			Thread.currentThread().setContextClassLoader(before);
			node.stop(Duration.ofSeconds(10));
		}
	}

	private static Seen look() {
		String inherited = String.valueOf(user.get());
		user.set("set by the handler");
		String ofChild = CompletableFuture.supplyAsync(user::get, (task) -> new Thread(task).start()).join();
		return new Seen(inherited, Thread.currentThread().getContextClassLoader(), ofChild);
	}

	private record Seen(String user, ClassLoader loader, String userOfChildThread) {
	}

	/**
	 * Like Spring Security's holder, it leaves a value on each thread that asks.
	 */
	private final class UserAwareDataSource extends DelegatingDataSource {

		UserAwareDataSource() {
			super(database.dataSource());
		}

		@Override
		public Connection getConnection() throws SQLException {
			if (Thread.currentThread().getName().startsWith("workhorse-")) {
				InheritedThreadStateIntegrationTests.this.usersOfOwnThreads.add(String.valueOf(user.get()));
				if (user.get() == null) {
					user.set("anonymous");
				}
			}
			return super.getConnection();
		}

	}

}
