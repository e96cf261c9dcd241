package dev.workhorse.autoconfigure.internal.connection;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.NestedTransactionNotSupportedException;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Transaction scopes inside each other, with a call in the innermost one.
 *
 * @param scopes the scopes, outermost first
 * @param phase when the call is made
 * @param rolledBack the index of the scope that rolls back, or -1
 */
record TransactionScenario(List<Scope> scopes, Phase phase, int rolledBack) {

	static List<TransactionScenario> all() {
		Scope jobs = new Scope(Database.JOBS, Propagation.REQUIRED);
		Scope other = new Scope(Database.OTHER, Propagation.REQUIRED);
		List<TransactionScenario> all = new ArrayList<>(of(jobs));
		for (Propagation propagation : Propagation.values()) {
			all.addAll(of(jobs, new Scope(Database.JOBS, propagation)));
			all.addAll(of(jobs, new Scope(Database.OTHER, propagation)));
			all.addAll(of(other, new Scope(Database.JOBS, propagation)));
			all.addAll(of(jobs, other, new Scope(Database.JOBS, propagation)));
			all.addAll(of(other, jobs, new Scope(Database.OTHER, propagation)));
		}
		return all;
	}

	private static List<TransactionScenario> of(Scope... scopes) {
		List<TransactionScenario> scenarios = new ArrayList<>();
		for (Phase phase : Phase.values()) {
			for (int rolledBack = -1; rolledBack < scopes.length; rolledBack++) {
				scenarios.add(new TransactionScenario(List.of(scopes), phase, rolledBack));
			}
		}
		return scenarios;
	}

	/**
	 * Run the scopes. Spring refuses some of them and skips some phases, so the call may
	 * not be made.
	 * @param write run at the start of the outermost transaction on the job database
	 */
	void run(Map<Database, PlatformTransactionManager> managers, Runnable write, Runnable call) {
		enter(0, managers, write, call);
	}

	private void enter(int depth, Map<Database, PlatformTransactionManager> managers, Runnable write, Runnable call) {
		if (depth == this.scopes.size()) {
			schedule(call);
			return;
		}
		Scope scope = this.scopes.get(depth);
		TransactionTemplate template = new TransactionTemplate(managers.get(scope.database()));
		template.setPropagationBehavior(scope.propagation().value());
		template.setReadOnly(scope.database() == Database.OTHER);
		try {
			template.executeWithoutResult((status) -> {
				if (depth == this.scopes.indexOf(new Scope(Database.JOBS, Propagation.REQUIRED))) {
					write.run();
				}
				enter(depth + 1, managers, write, call);
				if (depth == this.rolledBack) {
					status.setRollbackOnly();
				}
			});
		}
		catch (IllegalTransactionStateException | NestedTransactionNotSupportedException
				| UnexpectedRollbackException ex) {
			// the propagation is not allowed here, or an inner scope has rolled back
		}
	}

	private void schedule(Runnable call) {
		if (this.phase == Phase.BODY) {
			call.run();
		}
		else if (TransactionSynchronizationManager.isSynchronizationActive()) {
			TransactionSynchronizationManager.registerSynchronization(new Callback(this.phase, call));
		}
	}

	enum Database {

		JOBS, OTHER

	}

	enum Phase {

		BODY, BEFORE_COMMIT, BEFORE_COMPLETION, AFTER_COMMIT, AFTER_COMPLETION

	}

	record Scope(Database database, Propagation propagation) {

		@Override
		public String toString() {
			return this.database + " " + this.propagation;
		}

	}

	private record Callback(Phase phase, Runnable call) implements TransactionSynchronization {

		@Override
		public int getOrder() {
			return HIGHEST_PRECEDENCE;
		}

		@Override
		public void beforeCommit(boolean readOnly) {
			reach(Phase.BEFORE_COMMIT);
		}

		@Override
		public void beforeCompletion() {
			reach(Phase.BEFORE_COMPLETION);
		}

		@Override
		public void afterCommit() {
			reach(Phase.AFTER_COMMIT);
		}

		@Override
		public void afterCompletion(int status) {
			reach(Phase.AFTER_COMPLETION);
		}

		private void reach(Phase reached) {
			if (reached == this.phase) {
				this.call.run();
			}
		}

	}

}
