package dev.workhorse.internal.sql;

import org.springframework.dao.TransientDataAccessResourceException;

/**
 * Thrown instead of acting on the answer of a standby, which may be out of date.
 */
public final class OnStandbyException extends TransientDataAccessResourceException {

	private static final long serialVersionUID = 1L;

	public OnStandbyException(String operation) {
		super("Cannot %s, because the connection leads to a standby; add targetServerType=primary to the JDBC URL"
			.formatted(operation));
	}

}
