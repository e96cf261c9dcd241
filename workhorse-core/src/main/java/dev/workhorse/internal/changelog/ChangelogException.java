package dev.workhorse.internal.changelog;

/**
 * Liquibase could not apply a file. Its own exceptions cannot be caught by type, because
 * they belong to another class loader.
 */
public final class ChangelogException extends Exception {

	ChangelogException(Throwable cause) {
		super(cause);
	}

}
