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
 * Applies a file with a copy of Liquibase that nobody else is using. Liquibase keeps its
 * state in static fields and inherited thread-locals, and resets it after each update. So
 * each run has a {@link LiquibaseClassLoader} and a thread to itself.
 */
public final class IsolatedLiquibase {

	/** The oldest version that works. */
	public static final String OLDEST_VERSION = "4.20";

	private static final ClassLoader LIBRARIES = IsolatedLiquibase.class.getClassLoader();

	/** Kept for the next file or store, because loading a copy takes about a second. */
	private static final Deque<SoftReference<ClassLoader>> idleCopies = new ConcurrentLinkedDeque<>();

	private IsolatedLiquibase() {
	}

	public static boolean isPresent() {
		return ClassUtils.isPresent("liquibase.Liquibase", LIBRARIES);
	}

	/**
	 * Apply the change sets that have not run yet.
	 */
	public static void apply(ChangelogRun run, DataSource dataSource) throws ChangelogException {
		try (Connection connection = dataSource.getConnection()) {
			// a lazy DataSource must choose its database on the caller's thread
			connection.getMetaData();
			apply(run, connection);
		}
		catch (SQLException ex) {
			throw new ChangelogException(ex);
		}
	}

	private static void apply(ChangelogRun run, Connection connection) throws ChangelogException {
		if (NativeDetector.inNativeImage()) {
			// An image cannot load classes again. The new thread still gets a new root
			// scope.
			runOnNewThread(LIBRARIES, () -> new LiquibaseUpdate(run, connection).call());
			return;
		}
		ClassLoader copy = takeCopy();
		try {
			runOnNewThread(copy,
					() -> ((Callable<?>) copy.loadClass(LiquibaseClassLoader.UPDATE)
						.getConstructor(ChangelogRun.class, Connection.class)
						.newInstance(run, connection)).call());
		}
		finally {
			idleCopies.push(new SoftReference<>(copy));
		}
	}

	private static ClassLoader takeCopy() {
		for (SoftReference<ClassLoader> idle = idleCopies.poll(); idle != null; idle = idleCopies.poll()) {
			ClassLoader copy = idle.get();
			if (copy != null) {
				return copy;
			}
		}
		return new LiquibaseClassLoader(LIBRARIES);
	}

	// An interrupt does not end the wait, because the thread is using the connection.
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
