package dev.workhorse.autoconfigure.internal.endpoint.web;

import dev.workhorse.autoconfigure.internal.endpoint.route.Refusal;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers a request that has lost its database connection. It only gets exceptions that
 * the application's exception handlers have left unhandled.
 */
final class LostConnections {

	private static final Logger logger = LoggerFactory.getLogger(LostConnections.class);

	private LostConnections() {
	}

	/**
	 * Log the failure, and return the response for it.
	 */
	static Refusal report(Throwable failure) {
		logger.warn("A request to the workhorse endpoint lost its database connection", failure);
		return new Refusal(503, "Service Unavailable",
				"This node lost its database connection during the request. Try again when the database is back. "
						+ "An action may have taken effect, so check that before you repeat it.");
	}

}
