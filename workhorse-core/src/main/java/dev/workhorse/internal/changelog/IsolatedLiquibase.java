package dev.workhorse.internal.changelog;

import java.lang.ref.SoftReference;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Deque;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedDeque;

import javax.sql.DataSource;

import dev.workhorse.internal.loop.SharedThreads;

import org.springframework.core.NativeDetector;
import org.springframework.util.ClassUtils;

/**
 * Applies a changelog file with a private copy of Liquibase's classes, so that it cannot
 * interfere with the application's own use of Liquibase. Liquibase keeps its state in
 * static fields and inherited thread-locals, and resets it after each update. So each run
 * gets exclusive use of a {@link LiquibaseClassLoader} and a thread.
 */
public final class IsolatedLiquibase {

	/**
	 * The oldest version of Liquibase that Workhorse supports.
	 */
	public static final String OLDEST_VERSION = "4.20";

	private static final ClassLoader LIBRARY_CLASS_LOADER = IsolatedLiquibase.class.getClassLoader();

	/**
	 * Class loaders with a copy of Liquibase that no run is using. They are reused,
	 * because loading a copy takes about a second.
	 */
	private static final Deque<SoftReference<ClassLoader>> idleClassLoaders = new ConcurrentLinkedDeque<>();

	private IsolatedLiquibase() {
	}

	public static boolean isPresent() {
		return ClassUtils.isPresent("liquibase.Liquibase", LIBRARY_CLASS_LOADER);
	}

	/**
	 * Apply the change sets that have not run yet.
	 */
	public static void apply(ChangelogRun run, DataSource dataSource) throws ChangelogException {
		try (Connection connection = dataSource.getConnection()) {
			// Make a lazy DataSource choose its database now, while still on the caller's
			// thread.
			connection.getMetaData();
			apply(run, QueriesOnPrimary.on(connection));
		}
		catch (SQLException ex) {
			throw new ChangelogException(ex);
		}
	}

	private static void apply(ChangelogRun run, Connection connection) throws ChangelogException {
		if (NativeDetector.inNativeImage()) {
			// A native image cannot load a second copy of the classes. A new thread at
			// least gets its own Liquibase root scope.
			runOnNewThread(LIBRARY_CLASS_LOADER, () -> new LiquibaseUpdate(run, connection).call());
			return;
		}
		ClassLoader copy = takeOrCreateClassLoader();
		try {
			runOnNewThread(copy,
					() -> ((Callable<?>) copy.loadClass(LiquibaseClassLoader.UPDATE_CLASS_NAME)
						.getConstructor(ChangelogRun.class, Connection.class)
						.newInstance(run, connection)).call());
		}
		finally {
			idleClassLoaders.push(new SoftReference<>(copy));
		}
	}

	private static ClassLoader takeOrCreateClassLoader() {
		for (SoftReference<ClassLoader> idle = idleClassLoaders.poll(); idle != null; idle = idleClassLoaders.poll()) {
			ClassLoader copy = idle.get();
			if (copy != null) {
				return copy;
			}
		}
		return new LiquibaseClassLoader(LIBRARY_CLASS_LOADER);
	}

	// The wait ignores interrupts, because the new thread is still using the caller's
	// connection.
	private static void runOnNewThread(ClassLoader loader, Callable<?> update) throws ChangelogException {
		CompletableFuture<Object> done = new CompletableFuture<>();
		Thread thread = SharedThreads.newThread("changelog", () -> {
			try {
				done.complete(update.call());
			}
			catch (Exception | Error ex) {
				done.completeExceptionally(ex);
			}
		});
		thread.setContextClassLoader(loader);
		thread.start();
		try {
			done.join();
		}
		catch (CompletionException ex) {
			if (ex.getCause() instanceof Error error) {
				throw error;
			}
			throw new ChangelogException(Objects.requireNonNullElse(ex.getCause(), ex));
		}
	}

}
