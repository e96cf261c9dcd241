package dev.workhorse.chaos;

import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Where a request is made: alone or somewhere in the life of the caller's transaction,
 * which writes something of its own as well.
 */
enum Style {

	ALONE(true) {

		@Override
		<T> T call(TransactionTemplate transaction, Runnable write, Supplier<T> request) {
			return request.get();
		}

	},

	WITHIN(true) {

		@Override
		<T> T call(TransactionTemplate transaction, Runnable write, Supplier<T> request) {
			return transaction.execute((status) -> {
				T answer = request.get();
				write.run();
				return answer;
			});
		}

	},

	BEFORE_COMMIT(true) {

		@Override
		<T> T call(TransactionTemplate transaction, Runnable write, Supplier<T> request) {
			return inPhase(transaction, write, (answer) -> new TransactionSynchronization() {

				@Override
				public void beforeCommit(boolean readOnly) {
					answer.set(request.get());
				}

			});
		}

	},

	AFTER_COMMIT(true) {

		@Override
		<T> T call(TransactionTemplate transaction, Runnable write, Supplier<T> request) {
			return inPhase(transaction, write, (answer) -> new TransactionSynchronization() {

				@Override
				public void afterCommit() {
					answer.set(request.get());
				}

			});
		}

	},

	SECOND_MANAGER_INSIDE(true) {

		@Override
		<T> T call(TransactionTemplate transaction, Runnable write, Supplier<T> request) {
			return WITHIN.call(transaction, write, () -> SecondManager.rolledBack(request));
		}

	},

	SECOND_MANAGER_OUTSIDE(true) {

		@Override
		<T> T call(TransactionTemplate transaction, Runnable write, Supplier<T> request) {
			return SecondManager.rolledBack(() -> AFTER_COMMIT.call(transaction, write, request));
		}

	},

	ROLLED_BACK_AFTER_A_SECOND_MANAGER(false) {

		@Override
		<T> T call(TransactionTemplate transaction, Runnable write, Supplier<T> request) {
			return transaction.execute((status) -> {
				status.setRollbackOnly();
				write.run();
				return SecondManager.afterCompletion(request);
			});
		}

	},

	ROLLED_BACK(false) {

		@Override
		<T> T call(TransactionTemplate transaction, Runnable write, Supplier<T> request) {
			return transaction.execute((status) -> {
				status.setRollbackOnly();
				T answer = request.get();
				write.run();
				return answer;
			});
		}

	},

	ROLLED_BACK_TO_A_SAVEPOINT(false) {

		@Override
		<T> T call(TransactionTemplate transaction, Runnable write, Supplier<T> request) {
			return transaction.execute((status) -> {
				T answer = rolledBack(status, request);
				write.run();
				return answer;
			});
		}

		private static <T> T rolledBack(TransactionStatus status, Supplier<T> request) {
			Object savepoint = status.createSavepoint();
			T answer = request.get();
			status.rollbackToSavepoint(savepoint);
			status.releaseSavepoint(savepoint);
			return answer;
		}

	};

	private final boolean lasting;

	Style(boolean lasting) {
		this.lasting = lasting;
	}

	/**
	 * Whether the request takes effect, unless a connection breaks.
	 */
	boolean isLasting() {
		return this.lasting;
	}

	/**
	 * Make a request.
	 * @param transaction the caller's transactions
	 * @param write what the caller's transaction writes itself
	 * @param request the request
	 * @return the answer
	 */
	abstract <T> T call(TransactionTemplate transaction, Runnable write, Supplier<T> request);

	private static <T> T inPhase(TransactionTemplate transaction, Runnable write, Phase<T> phase) {
		AtomicReference<T> answer = new AtomicReference<>();
		transaction.executeWithoutResult((status) -> {
			write.run();
			TransactionSynchronizationManager.registerSynchronization(phase.of(answer));
		});
		return answer.get();
	}

	/**
	 * Makes a synchronization that keeps the answer.
	 */
	@FunctionalInterface
	private interface Phase<T> {

		TransactionSynchronization of(AtomicReference<T> answer);

	}

}
