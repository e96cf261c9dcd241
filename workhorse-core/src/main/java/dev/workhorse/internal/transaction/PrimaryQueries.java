package dev.workhorse.internal.transaction;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;

import dev.workhorse.internal.loop.SharedThreads;

/**
 * Runs queries whose answer decides something, so that it must be current. They use the
 * caller's connection, unless that leads to a standby. A call must only read, and may run
 * on another thread.
 */
final class PrimaryQueries implements Queries {

	private final Queries caller;

	private final DatabaseGuard guard;

	private final boolean doubtsPrimary;

	PrimaryQueries(Queries caller, DatabaseGuard guard, boolean doubtsPrimary) {
		this.caller = caller;
		this.guard = guard;
		this.doubtsPrimary = doubtsPrimary;
	}

	@Override
	public <T> T execute(Function<Session, T> call) {
		Optional<T> answer = this.caller.execute((session) -> session.isOnStandby(this.guard, this.doubtsPrimary)
				? Optional.empty() : Optional.of(call.apply(session)));
		return answer.orElseGet(() -> executeOnNewThread(call));
	}

	// A second connection on this thread could lead to the standby again, because many
	// applications route by a thread-local of their own. The call may use the reserve,
	// because suspended transactions of the callers can hold the primary's whole pool.
	private <T> T executeOnNewThread(Function<Session, T> call) {
		CompletableFuture<T> answer = CompletableFuture.supplyAsync(
				() -> OperatorCalls.run(() -> this.caller.execute(call)),
				(task) -> SharedThreads.newThread("primary-read", task).start());
		try {
			// Like a query on the caller's connection, this outlasts an interrupt.
			return answer.join();
		}
		catch (CompletionException ex) {
			throw (ex.getCause() instanceof RuntimeException cause) ? cause : ex;
		}
	}

}
