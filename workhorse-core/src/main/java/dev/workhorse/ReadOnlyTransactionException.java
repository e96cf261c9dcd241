package dev.workhorse;

/**
 * Thrown when a write is attempted in a read-only transaction, before any SQL is sent.
 */
public class ReadOnlyTransactionException extends WorkhorseException {

	/**
	 * Create the exception.
	 * @param operation the attempted operation, for example {@code enqueue}
	 */
	public ReadOnlyTransactionException(String operation) {
		super(("Cannot %s inside a read-only transaction; call it from a read-write transaction, "
				+ "for example a method with @Transactional(propagation = REQUIRES_NEW) "
				+ "that names a transaction manager of the job database")
			.formatted(operation));
	}

}
