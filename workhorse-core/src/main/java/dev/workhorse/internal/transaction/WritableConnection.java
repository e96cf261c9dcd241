package dev.workhorse.internal.transaction;

import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.datasource.ConnectionHolder;

/**
 * The connection of one of this thread's read-write transactions.
 *
 * @param holder the bound resource
 * @param manager the manager of the transaction
 * @param leadsToJobDatabase tells whether the holder's connection leads to the job
 * database, and makes a lazy one connect
 */
public record WritableConnection(ConnectionHolder holder, ManagerDescription manager,
		ConnectionCallback<Boolean> leadsToJobDatabase) {

	public boolean isOnJobDatabase() {
		return new BoundConnection(this.holder).use(this.leadsToJobDatabase);
	}

}
