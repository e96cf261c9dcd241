package dev.workhorse.internal.changelog;

/**
 * Thrown if Liquibase could not apply a changelog file. Liquibase's own exceptions cannot
 * be caught by type, because another class loader loads them.
 */
public final class ChangelogException extends Exception {

	ChangelogException(Throwable cause) {
		super(cause);
	}

}
