package dev.workhorse.autoconfigure.internal.connection;

import javax.sql.DataSource;

/**
 * The worker's pool as {@link WorkerConnections} uses it. Spring inspects the fields of
 * that bean, so they must not name a type of HikariCP, which is optional.
 */
interface StoppablePool extends DataSource {

	int getMinimumIdle();

	void setMinimumIdle(int connections);

	/**
	 * Close the open connections. The pool stays usable and can open new ones.
	 */
	void disconnect();

	void close();

}
